package io.moorage.sparktests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A master and its agents, each in its own process. */
final class Cluster implements AutoCloseable {
    private static final Path JAR = Path.of(System.getProperty("moorage.launcher", "../launcher/target/moor.jar"))
            .toAbsolutePath();
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path home;
    private final String address = "127.0.0.1:" + Ports.free();
    private final List<Child> processes = new ArrayList<>();
    private final boolean frameworks;
    private final List<String> masterFlags;
    private Child master;

    Cluster(Path home) throws Exception {
        this(home, false);
    }

    private Cluster(Path home, boolean frameworks, String... masterFlags) throws Exception {
        this.frameworks = frameworks;
        this.masterFlags = List.of(masterFlags);
        this.home = home;
        startMaster();
    }

    /** Returns a cluster that also runs services and batch jobs, and so takes longer to start. */
    static Cluster withFrameworks(Path home, String... masterFlags) throws Exception {
        return new Cluster(home, true, masterFlags);
    }

    String address() {
        return address;
    }

    void startMaster() throws Exception {
        var flags = new ArrayList<>(masterFlags);
        Collections.addAll(flags, "--http", address, "--agent-reregister-timeout", "20");
        master = moor("master", "master", flags.toArray(String[]::new));
        master.await("a ready master", () -> {
            try {
                return get("/moorage/v1/ready").isObject();
            } catch (IOException notReady) {
                return false;
            }
        });
    }

    void killMaster() {
        master.close();
    }

    Child addAgent(String runtime, String resources) throws Exception {
        return addAgent(moorCommand(frameworks), runtime, resources);
    }

    /** Starts an agent on the release archive's Java runtime, which cannot run Spark. Java 17 is on its path. */
    Child addTrimmedAgent(String resources) throws Exception {
        var runtime = Path.of("../archive/target/runtime").toAbsolutePath();
        var link = runtime.resolve("../../link-runtime.sh").normalize().toString();
        Child.run(home, "env", "JAVA_HOME=" + System.getProperty("java.home"), link, runtime.toString());
        var command = new ArrayList<>(moorCommand(frameworks));
        command.set(0, runtime + "/bin/java");
        command.addAll(0, List.of("env", "PATH=%s/bin:%s".formatted(Spark.javaHome(), System.getenv("PATH"))));
        return addAgent(command, "process", resources);
    }

    private Child addAgent(List<String> moor, String runtime, String resources) throws Exception {
        var before = agentIds();
        var name = "agent-" + processes.size();
        var agent = start(
                name,
                moor,
                List.of(
                        "agent",
                        "--data=" + home.resolve(name),
                        "--master=" + address,
                        "--http=127.0.0.1:0",
                        "--ip=127.0.0.1",
                        "--hostname=127.0.0.1",
                        "--runtime=" + runtime,
                        "--resources=" + resources));
        agent.await("a registered agent", () -> !before.containsAll(agentIds()));
        return agent;
    }

    private List<String> agentIds() throws IOException {
        return get("/slaves")
                .path("slaves")
                .valueStream()
                .map(agent -> agent.path("id").asText())
                .toList();
    }

    void limitCpus(String role, double cpus) throws Exception {
        client("quota", "set", role, "--limit", "cpus=" + cpus, "--force").expectExit(0);
    }

    Child client(String... arguments) throws IOException {
        return moor(arguments[0], List.of(arguments));
    }

    /** Runs a client command that must succeed, and returns its output. */
    String output(String... arguments) throws Exception {
        return client(arguments).finish(0);
    }

    /** Waits for a condition, and fails early if the master exits. */
    void await(String description, Callable<Boolean> condition) throws Exception {
        master.await(description, condition);
    }

    List<JsonNode> tasks() throws IOException {
        return get("/tasks?partial=true").path("tasks").valueStream().toList();
    }

    List<JsonNode> running() throws IOException {
        return tasks().stream()
                .filter(task -> task.path("state").asText().equals("TASK_RUNNING"))
                .toList();
    }

    /** Returns whether the test's Spark application is in a list of {@code /frameworks}. */
    boolean lists(String list) throws IOException {
        return get("/frameworks")
                .path(list)
                .valueStream()
                .anyMatch(framework -> framework.path("name").asText().equals("jobs.py"));
    }

    JsonNode get(String path) throws IOException {
        try (var in = URI.create("http://" + address + path).toURL().openStream()) {
            return JSON.readTree(in);
        }
    }

    private Child moor(String subcommand, String name, String... flags) throws IOException {
        var arguments = new ArrayList<>(List.of(subcommand, "--data=" + home.resolve(name)));
        Collections.addAll(arguments, flags);
        return moor(name, arguments);
    }

    private Child moor(String name, List<String> arguments) throws IOException {
        return start(name, moorCommand(frameworks), arguments);
    }

    private Child start(String name, List<String> moor, List<String> arguments) throws IOException {
        var command = new ArrayList<>(moor);
        command.addAll(arguments);
        processes.add(new Child(name, home, Map.of("HOME", home.toString(), "MOOR_MASTER", address), command));
        return processes.getLast();
    }

    static List<String> moorCommand(boolean frameworks) {
        return List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dmoorage.home=" + (frameworks ? JAR.getParent() : ""),
                "-jar",
                JAR.toString());
    }

    @Override
    public void close() {
        processes.forEach(Child::close);
    }
}
