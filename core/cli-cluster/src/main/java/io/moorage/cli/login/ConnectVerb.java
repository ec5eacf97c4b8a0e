package io.moorage.cli.login;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterSearch;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.cli.client.SavedConnection;
import io.moorage.cli.command.Verb;
import io.moorage.protocol.api.MembershipApi;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "connect",
        description = "Make a cluster the default of this computer, with the line that 'moor team add' printed.")
public final class ConnectVerb extends Verb {
    @Parameters(index = "0", split = ",", arity = "1", paramLabel = "HOST:PORT", description = "the masters")
    private List<String> masters = List.of();

    @Option(
            names = "--ca",
            required = true,
            paramLabel = "FINGERPRINT",
            description = "SHA-256 of the key of the cluster's CA; no other server receives the token")
    private String fingerprint = "";

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "the token to save (default: none, for 'moor login')")
    private Optional<String> token = Optional.empty();

    public ConnectVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (!fingerprint.matches("[0-9a-f]{64}") || !token.orElse("-").matches("\\p{Graph}+")) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor connect'.",
                    "--ca needs 64 hexadecimal digits, and a token has no spaces.",
                    "Copy the whole line that 'moor team add' printed.");
        }
        var cluster = PinnedCluster.of(masters, fingerprint);
        var certificate = cluster.authority(invocation());
        token.ifPresent(text -> save(cluster.client(invocation()).bearing(text), text));
        var file = new Authorities(invocation()).remember(certificate);
        new SavedConnection(cluster.urls(), SavedConnection.secretOfThisHost(invocation())).write(invocation());
        answer(Json.object().put("master", cluster.urls()).put("authority", file.toString()));
        say("Connected. Next, run 'moor %s'.".formatted(token.isPresent() ? "ps" : "login"));
        say("The console is at %s. For your browser, the CA certificate is in '%s'."
                .formatted(cluster.masters().getFirst().url(), file));
        Stream.of("MOOR_MASTER", Credential.VARIABLE)
                .filter(name -> invocation().variable(name).isPresent())
                .forEach(name -> warn("%s overrides this connection. Unset it.".formatted(name)));
        return ExitCode.OK;
    }

    private void save(MasterClient master, String text) {
        var response = master.send(ApiRequest.of(MembershipApi.LIST_MASTERS));
        if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            throw FailedException.refused(
                    "Cannot connect with this token.",
                    "It is incomplete, has expired or was revoked.",
                    "Ask the operator for a new line from 'moor team add'.");
        }
        response.orFail("Cannot connect to the cluster.", "Retry in a moment.");
        Credential.save(master, text, invocation());
        MasterSearch.rememberMembers(master, invocation());
    }
}
