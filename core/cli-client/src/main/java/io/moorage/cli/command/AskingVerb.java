package io.moorage.cli.command;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterSearch;
import io.moorage.zookeeper.ZooKeeperAddress;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A verb that asks a master. */
public abstract class AskingVerb extends Verb {
    @Option(
            names = {"-m", "--master"},
            paramLabel = "HOST:PORT",
            description =
                    "master address or zk:// address (default: MOOR_MASTER, or the last 'moor connect', 'setup' or 'up')")
    private Optional<String> master = Optional.empty();

    private Optional<MasterClient> found = Optional.empty();

    protected AskingVerb(Invocation invocation) {
        super(invocation);
    }

    /** Has the effect of {@code --master}. */
    public void useMaster(String address) {
        master = Optional.of(address);
    }

    public MasterClient master() {
        var client = found.orElseGet(() -> MasterSearch.find(master, invocation()));
        // Finding a TLS cluster's client costs a handshake.
        found = Optional.of(client).filter(any -> client.cluster().isPresent());
        return client;
    }

    /**
     * Sends the command's main request and returns its response. With {@code -o json} it prints the master's JSON, which
     * includes the fields of later versions.
     *
     * @param failure the first line of the error, such as "Cannot list the quotas."
     */
    public <R> R call(ApiRequest<?, R> request, String failure, String remedy) {
        var answer = master().send(request).orFail(failure, remedy);
        answer(answer.json());
        return request.read(answer);
    }

    public List<MasterClient> allMasters() {
        return MasterSearch.all(master, invocation());
    }

    /** What to paste after another verb so that it asks the same master. */
    public String sameMaster() {
        return master.map(m -> " --master " + ZooKeeperAddress.redact(m)).orElse("");
    }
}
