package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.Poller;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Masters and an agent on loopback, each a process that can be replaced by one from another installation. */
final class ProcessCluster implements AutoCloseable {
    /** The installation of this version. */
    static final Path CURRENT = Path.of("../launcher/target").toAbsolutePath().normalize();

    /** Waits through the restarts of an upgrade. */
    static final Poller AWAIT = Await.atMost(Duration.ofMinutes(3)).retryingOn(IOException.class);

    /** A release that was built from the git history has no restic of its own. */
    private static final String RESTIC = System.getenv()
            .getOrDefault(
                    "MOORAGE_RESTIC",
                    Path.of("../../.build/restic/restic").toAbsolutePath().toString());

    private final Path home;
    private final Path jdk;
    private String master = freeMasterAddress();
    private final String agent = "127.0.0.1:" + Ports.free();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Process> processes = new TreeMap<>();

    ProcessCluster(Path home) throws IOException {
        this.home = home;
        // The agent journals JAVA_HOME; the link keeps the host's path out of fixtures.
        jdk = Files.createSymbolicLink(home.resolve("jdk"), Path.of(System.getProperty("java.home")));
    }

    static String freeMasterAddress() {
        return "127.0.0.1:" + Ports.freeForMaster();
    }

    /** Starts or restarts one of several masters, whose name is its address. */
    void restartMember(Path installation, String address, String... options) throws IOException, InterruptedException {
        stop(address);
        launch(
                installation,
                "master",
                address,
                Stream.concat(Stream.of("--http", address), Stream.of(options)).toList());
    }

    /** Waits until a master is ready, and sends further requests to its leader, which it returns. */
    String findLeader(String address) throws InterruptedException {
        AWAIT.untilAsserted("a master leads", () -> {
            master = address;
            master = get("/moorage/v1/ready").path("leader").asText(address);
            assertThat(get("/moorage/v1/ready").has("leader")).isFalse();
        });
        return master;
    }

    void kill(String name) {
        processes.get(name).destroyForcibly().onExit().join();
    }

    void restartMaster(Path installation, String... options) throws IOException, InterruptedException {
        stop("master");
        startMaster(installation, options);
        AWAIT.untilAsserted("the master is ready", () -> get("/moorage/v1/ready"));
        awaitAgent(processes.containsKey("agent"));
    }

    /** Starts a master on stored data. It lists no state until it has given up on its agent, which by default takes over a minute. */
    void startMasterWithoutItsAgent(Path installation, String... options) throws IOException, InterruptedException {
        restartMaster(
                installation,
                Stream.concat(Stream.of("--agent-reregister-timeout=1"), Stream.of(options))
                        .toArray(String[]::new));
    }

    void restartAgent(Path installation) throws IOException, InterruptedException {
        restartAgent(installation, master);
    }

    void restartAgent(Path installation, String masters) throws IOException, InterruptedException {
        stopAgent();
        startAgent(installation, masters);
    }

    void stopAgent() throws InterruptedException {
        stop("agent");
        awaitAgent(false);
    }

    void startMasterAndAgent(Path installation, String... options) throws IOException, InterruptedException {
        startMaster(installation, options);
        startAgent(installation, master);
    }

    private void startMaster(Path installation, String... options) throws IOException {
        start(
                installation,
                "master",
                Stream.concat(Stream.of("--http", master), Stream.of(options)).toArray(String[]::new));
    }

    private void startAgent(Path installation, String masters) throws IOException, InterruptedException {
        start(
                installation,
                "agent",
                "--http",
                agent,
                "--master",
                masters,
                "--ip",
                "127.0.0.1",
                "--runtime",
                "process",
                "--resources",
                "cpus:64;mem:16384;disk:16384;ports:[31000-31199]");
        awaitAgent(true);
    }

    /** Starts a service, a cron job and a batch job. Each task appends its pid to a file and keeps running. */
    void runInEachFramework(String name) throws IOException, InterruptedException {
        int expected = pids().size() + 3;
        var command = "echo $$ >> %s; exec sleep 3600".formatted(home.resolve("pids"));
        var task = Trees.JSON.createObjectNode().put("cpus", 0.1).put("mem", 32).put("disk", 1);
        send(
                "POST",
                "/v2/apps",
                task.deepCopy().put("id", name).put("cmd", command).toString());
        task.put("command", command);
        send(
                "POST",
                "/moorage/v1/batch",
                task.deepCopy().put("id", name).put("array", 1).toString());
        send(
                "POST",
                "/scheduler/iso8601",
                task.put("name", name)
                        .put("schedule", "R/2100-01-01T00:00:00Z/P1D")
                        .toString());
        send("PUT", "/scheduler/job/" + name, "");
        AWAIT.untilAsserted("all tasks run", () -> {
            assertThat(pids()).hasSize(expected);
            assertThat(runningTasks()).filteredOn(id -> id.contains(name)).hasSize(3);
        });
    }

    /** The pid of every task that was ever started, in order. */
    List<Long> pids() throws IOException {
        var file = home.resolve("pids");
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(Long::valueOf).toList()
                : List.of();
    }

    List<String> runningTasks() throws IOException, InterruptedException {
        return get("/tasks")
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("state").asText().equals("TASK_RUNNING"))
                .map(task -> task.path("id").asText())
                .toList();
    }

    /** The persistent volumes that a removed app has left. */
    JsonNode keptVolumes(String app) throws IOException, InterruptedException {
        return get("/moorage/v1/lists/volumes?status=kept&workload=" + app).required("items");
    }

    void backUp(Path file) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://" + master + "/moorage/v1/backup"))
                .POST(HttpRequest.BodyPublishers.noBody());
        assertThat(http.send(request.build(), HttpResponse.BodyHandlers.ofFile(file))
                        .statusCode())
                .isEqualTo(200);
    }

    /** Runs a client command of an installation in the home directory, and returns its output. It must succeed. */
    String client(Path installation, String... arguments) throws IOException, InterruptedException {
        var builder = java(installation, List.of(arguments)).directory(home.toFile());
        builder.environment().putAll(Map.of("MOOR_MASTER", master, "MOOR_WATCH", "0s"));
        var output = Files.createTempFile(home, "client", ".log");
        var process = builder.redirectOutput(output.toFile()).start();
        try {
            process.getOutputStream().close();
            assertThat(process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as(
                            "moor %s of %s succeeds: %s",
                            String.join(" ", arguments), installation, Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }

    Path home() {
        return home;
    }

    Path keeperDirectory() {
        return home.resolve("agent/keeper");
    }

    Optional<ProcessHandle> keeper() {
        return Keepers.running(keeperDirectory());
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return Trees.JSON.readTree(send("GET", path, ""));
    }

    HttpResponse<String> request(String method, String path, String body) throws IOException, InterruptedException {
        return request(master, method, path, body);
    }

    HttpResponse<String> request(String address, String method, String path, String body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .timeout(Duration.ofMinutes(1))
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    String send(String method, String path, String body) throws IOException, InterruptedException {
        var response = request(master, method, path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isBetween(200, 299);
        return response.body();
    }

    /** Sends SIGTERM, as a service manager does. */
    void stop(String role) throws InterruptedException {
        var process = processes.get(role);
        if (process != null) {
            process.destroy();
            assertThat(process.waitFor(1, TimeUnit.MINUTES))
                    .as("The %s exits", role)
                    .isTrue();
        }
    }

    @Override
    public void close() throws IOException {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
        keeper().ifPresent(keeper -> {
            var tasks = keeper.descendants().toList();
            keeper.destroyForcibly();
            tasks.forEach(ProcessHandle::destroyForcibly);
        });
        http.close();
        Files.delete(jdk);
    }

    private void awaitAgent(boolean connected) throws InterruptedException {
        AWAIT.untilAsserted(
                "the state of the agent changes",
                () -> assertThat(get("/moorage/v1/state")
                                .path("agents")
                                .valueStream()
                                .anyMatch(one -> one.path("connected").asBoolean()))
                        .as("The agent is connected; logs are in %s", home)
                        .isEqualTo(connected));
    }

    private void start(Path installation, String role, String... options) throws IOException {
        launch(installation, role, role, List.of(options));
    }

    private void launch(Path installation, String role, String name, List<String> options) throws IOException {
        var arguments = new ArrayList<>(
                List.of(role, "--hostname", "localhost", "--data", home + "/" + name.replace(':', '-')));
        arguments.addAll(options);
        var log = ProcessBuilder.Redirect.appendTo(home.resolve(name + ".log").toFile());
        processes.put(name, java(installation, arguments).redirectOutput(log).start());
    }

    private ProcessBuilder java(Path installation, List<String> arguments) {
        var command = new ArrayList<>(List.of(jdk + "/bin/java", "-Djava.home=" + jdk));
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-Dmoorage.home=" + installation, "-jar", installation + "/moor.jar"));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", home.toString(), "PATH", "/usr/bin:/bin"));
        builder.environment().put("MOORAGE_RESTIC", RESTIC);
        return builder;
    }
}
