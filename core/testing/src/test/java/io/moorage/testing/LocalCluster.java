package io.moorage.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of real processes on this host, with its own home directory: either {@code moor up}, or a separate master and
 * agent for tests that kill only one of them. Closing it stops its tasks and deletes its files.
 */
public final class LocalCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    // The paths of sockets must be short, and those of @TempDir are not.
    private final Path home = Files.createTempDirectory("moor");
    private final Path data = home.resolve("d");
    private final String pluginPath;
    private List<String> namespace = List.of();
    private Path agentData = data.resolve("agent");
    private String address = "";
    private List<String> upFlags = List.of();
    private MoorProcess up;
    private MoorProcess master;
    private MoorProcess agent;

    /** @param frameworks the directories under {@code frameworks} whose plugins are bundled; none for all of the launcher's */
    public LocalCluster(String... frameworks) throws IOException {
        pluginPath = frameworks.length == 0
                ? MoorProcess.LAUNCHER.resolve("plugins").toString()
                : Stream.of(frameworks)
                        .map(name -> Path.of("../../frameworks", name, "target")
                                .toAbsolutePath()
                                .toString())
                        .collect(Collectors.joining(File.pathSeparator));
    }

    /** Starts a master with the service framework, and an agent with these flags. */
    public static LocalCluster masterAndAgent(String... agentFlags) throws IOException {
        return new LocalCluster("marathon-like").startMasterAndAgent(agentFlags);
    }

    /** Runs every process through a command such as {@code nsenter}. Its network must have the default ports free. */
    public LocalCluster inside(List<String> command) {
        namespace = List.copyOf(command);
        return this;
    }

    /** Keeps the data of a separate agent on another disk, which the caller cleans up. */
    public LocalCluster agentOn(Path disk) {
        agentData = disk.resolve("agent");
        return this;
    }

    /** Starts {@code moor up} on a new port and waits until it is ready. After {@link #kill}, it recovers the data. */
    public LocalCluster start(String... flags) throws IOException {
        upFlags = List.of(flags);
        startUp("127.0.0.1:" + (namespace.isEmpty() ? Ports.freeForUp() : 5050));
        return this;
    }

    /** Starts {@code moor up} after {@link #kill} with the same flags and port, so that clients can reconnect. */
    public void startAgain() throws IOException {
        startUp(address);
    }

    private void startUp(String http) throws IOException {
        var arguments = new ArrayList<>(List.of("up", "--http", http, "--data", data.toString()));
        arguments.addAll(upFlags);
        up = launch(arguments);
        awaitStart(up, () -> {
            var status = new Properties();
            var file = data.resolve("up.properties");
            status.load(new StringReader(Files.exists(file) ? Files.readString(file) : ""));
            address = status.getProperty("master", address);
            return Long.toString(up.pid()).equals(status.get("pid")) && "true".equals(status.get("ready"));
        });
    }

    /** Starts a master and an agent as two processes, and waits until they are {@link #ready}. */
    public LocalCluster startMasterAndAgent(String... agentFlags) throws IOException {
        address = "127.0.0.1:" + (namespace.isEmpty() ? Ports.free() : 5050);
        master = launch(List.of(
                "master", "--http", address, "--data", data.resolve("master").toString()));
        var arguments = new ArrayList<>(List.of("agent", "--master", address, "--data", agentData.toString()));
        if (namespace.isEmpty()) {
            arguments.addAll(List.of("--http", "127.0.0.1:" + Ports.free()));
        }
        arguments.addAll(List.of(agentFlags));
        agent = launch(arguments);
        awaitStart(master, this::ready);
        return this;
    }

    private MoorProcess launch(List<String> arguments) throws IOException {
        return new MoorProcess(home, pluginPath, arguments.getFirst(), MoorProcess.command(namespace, arguments));
    }

    private void awaitStart(MoorProcess server, Callable<Boolean> started) {
        try {
            await("the cluster is ready", () -> {
                assertThat(server.alive()).as(this::logs).isTrue();
                return started.call();
            });
        } catch (AssertionError failed) {
            kill(); // the caller may have no cluster to close
            throw failed;
        }
    }

    /** Returns whether the master serves the service framework, and exactly one agent is connected. */
    public boolean ready() {
        var api = api();
        return api.has("/moorage/v1/ready")
                && api.has("/ping")
                && api.get("/moorage/v1/state")
                                .path("agents")
                                .valueStream()
                                .filter(one -> one.path("connected").asBoolean())
                                .count()
                        == 1;
    }

    /** Kills {@code moor up}, or the master and the agent, with SIGKILL. Tasks keep running. */
    public void kill() {
        servers().forEach(MoorProcess::killHard);
    }

    /** Runs a command in its own process, which must succeed. */
    public void run(String... arguments) throws IOException {
        var command = launch(List.of(arguments));
        assertThat(command.exitCode()).as(command::output).isZero();
    }

    public MoorProcess master() {
        return master;
    }

    public MoorProcess agent() {
        return agent;
    }

    public Path home() {
        return home;
    }

    /** Returns the variables that a command needs to see the same bundled plugins. */
    public Map<String, String> environment() {
        return Map.of("MOOR_PLUGINS", pluginPath);
    }

    public Path data() {
        return data;
    }

    /** Returns the data directory of the only agent. */
    public Path agentData() {
        return agentData;
    }

    /** Returns the master's {@code host:port}. */
    public String address() {
        return address;
    }

    public String url() {
        return "http://" + address;
    }

    public JsonClient api() {
        return new JsonClient(url(), namespace);
    }

    public Services services() {
        return new Services(this);
    }

    /** Returns the sandbox of a task. */
    public Path sandbox(String taskId) throws IOException {
        try (var paths = Files.walk(agentData.startsWith(data) ? data : agentData)) {
            return paths.filter(Files::isDirectory)
                    .filter(path ->
                            path.getParent().endsWith("runs") && path.toString().contains(taskId))
                    .filter(path -> !Files.isSymbolicLink(path))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Waits for a condition, also while {@link #api} cannot reach the master. A timeout prints the servers' logs. */
    public void await(String what, Callable<Boolean> condition) {
        poller().until(what, condition);
    }

    /** Waits for a value, also while the master rejects the requests of {@link #api}. */
    public <T> T awaitPresent(String what, Callable<Optional<T>> value) {
        return poller().retryingOn(JsonClient.UnreachableException.class, AssertionError.class)
                .untilPresent(what, value);
    }

    private Poller poller() {
        return Await.atMost(TIMEOUT)
                .retryingOn(JsonClient.UnreachableException.class)
                .reporting(this::logs);
    }

    private Stream<MoorProcess> servers() {
        return Stream.of(up, master, agent).filter(server -> server != null);
    }

    private String logs() {
        return servers().map(MoorProcess::output).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() throws IOException {
        try {
            if (up != null) {
                run("down", "--purge", "--data", data.toString());
            } else if (agent != null && agent.alive() && master.alive()) {
                services().deleteAll();
                agent.stop();
            }
        } finally {
            kill();
            Keepers.endBelow(home);
        }
        try (var paths = Files.walk(home)) {
            paths.sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        }
    }
}
