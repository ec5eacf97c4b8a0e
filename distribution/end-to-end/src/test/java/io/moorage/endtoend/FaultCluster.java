package io.moorage.endtoend;

import io.moorage.testing.MoorProcess;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The processes of three masters and their agents with TLS, each on a host of a {@link FaultNetwork}. */
final class FaultCluster {
    static final Duration SHORT_AGENT_TIMEOUT = Duration.ofSeconds(25);
    private static final String ALL_MASTERS =
            FaultNetwork.MASTERS.stream().map(FaultNetwork::address).collect(Collectors.joining(","));
    private static final Path PLUGINS = Path.of("../launcher/target/plugins");

    private final Path home;
    private final FaultNetwork network;
    private final Map<Integer, MoorProcess> masters = new HashMap<>();
    private final Map<Integer, MoorProcess> agents = new HashMap<>();
    private final Map<Integer, String> flags = new HashMap<>();
    private String timeoutFlags = "";

    FaultCluster(Path home, FaultNetwork network) {
        this.home = home;
        this.network = network;
    }

    /** Before the start, lets the masters mark a silent agent unreachable after {@link #SHORT_AGENT_TIMEOUT}. */
    void shortenAgentTimeout() {
        timeoutFlags = " --max-agent-ping-timeouts 5 --agent-ping-timeout " + SHORT_AGENT_TIMEOUT.toSeconds() / 5;
    }

    /** Starts the masters and the first agent, and returns an administrator's client. */
    FaultClient start() throws IOException, GeneralSecurityException {
        moor("cluster init --cluster-secret ~/secret");
        Files.writeString(home.resolve("recovery.key"), moor("cluster recovery-key --cluster-secret ~/secret"));
        for (int master : FaultNetwork.MASTERS) {
            startMaster(master, " --masters " + ALL_MASTERS + timeoutFlags);
        }
        var token = createTokens();
        startAgent(FaultNetwork.AGENT);
        return new FaultClient(
                Authority.of(ClusterSecret.read(home.resolve("secret"))).certificate(), token);
    }

    /** Saves a token for the CLI, and returns one for the load. */
    String createTokens() {
        awaitMoor("token create operator --admin --save --secret ~/secret");
        return awaitMoor("token create load --admin --secret ~/secret");
    }

    void startAgent(int host) throws IOException {
        var name = FaultNetwork.HOSTS.get(host);
        var agent = launch(
                network.on(host),
                name,
                "agent join %s --data ~/%s --hostname %s --ip %s --runtime process --resources cpus:64;mem:65536;disk:65536"
                        .formatted(
                                moor("cluster token --cluster-secret ~/secret --master " + ALL_MASTERS),
                                name,
                                name,
                                CabledHosts.address(host)));
        agents.put(host, agent);
    }

    MoorProcess agent(int host) {
        return agents.get(host);
    }

    /** Starts a proxy beside the caller, in the router's namespace. */
    MoorProcess startProxy() throws IOException {
        return launch(
                List.of(),
                "proxy",
                "proxy --master https://%s --http %s:8000 --service-ports 1-65535"
                        .formatted(FaultNetwork.address(0), CabledHosts.MASTER));
    }

    void startMaster(int master, String extraFlags) throws IOException {
        flags.put(master, extraFlags);
        masters.put(
                master,
                launch(
                        network.on(master),
                        "m" + master,
                        "master --cluster-secret ~/secret --data ~/m%d --http %s%s"
                                .formatted(master, FaultNetwork.address(master), extraFlags)));
    }

    void restart(int master) throws IOException {
        startMaster(master, flags.get(master));
    }

    MoorProcess master(int master) {
        return masters.get(master);
    }

    /** Returns the lines of all masters' logs that contain a regular expression. */
    List<String> masterLines(String regex) {
        return FaultNetwork.MASTERS.stream()
                .flatMap(master -> master(master).output().lines())
                .filter(Pattern.compile(regex).asPredicate())
                .toList();
    }

    /** Moves the data directory away, so that it can be examined after a failure. */
    void wipe(int master) throws IOException {
        Files.move(
                home.resolve("m" + master),
                Files.createTempDirectory(home, "wiped").resolve("m" + master));
    }

    private MoorProcess launch(List<String> inside, String name, String arguments) throws IOException {
        return new MoorProcess(home, PLUGINS, name, MoorProcess.command(inside, client().words(arguments)));
    }

    static void await(String what, BooleanSupplier condition) {
        Outages.AWAIT_LONG.until(what, condition::getAsBoolean);
    }

    String awaitMoor(String command) {
        return client().outputOnceReady(command).strip();
    }

    /** Runs a command against master 0 and returns its output. */
    String moor(String command) {
        return client().output(command).strip();
    }

    private InProcessMoor client() {
        return new InProcessMoor(home, Map.of("MOOR_MASTER", "https://" + FaultNetwork.address(0)));
    }
}
