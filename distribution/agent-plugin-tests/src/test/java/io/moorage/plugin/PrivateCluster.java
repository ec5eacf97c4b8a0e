package io.moorage.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Poller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** {@code moor up} in its own network and mount namespaces, so that nothing changes on the host. */
final class PrivateCluster {
    static final String AGENT_IP = "192.0.2.1";

    /** Waits for a state of another process. A command that fails counts as "not yet". */
    static final Poller AWAIT = Await.atMost(Duration.ofMinutes(3)).retryingOn(AssertionError.class);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MASTER = "127.0.0.1:5050";

    private final LocalCluster cluster = new LocalCluster();
    final Path home = cluster.home();
    private final Process namespaces;
    private final List<String> plugins = new ArrayList<>();

    PrivateCluster() throws IOException {
        Files.setAttribute(home, "unix:mode", 0755);
        namespaces = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "sh",
                        "-ec",
                        "mkdir -p /run/netns; mount -t tmpfs none /run/netns; ip link set lo up; ip address add %s dev lo; echo ready; exec cat"
                                .formatted(AGENT_IP))
                .redirectErrorStream(true)
                .start();
        assertThat(namespaces.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
        cluster.inside(nsenter()).start("--resources", "cpus:8;mem:4096;ports:[31000-31099]", "--ip", AGENT_IP);
    }

    /** Kills the master and the agent, and starts them again. */
    void restart() throws IOException {
        cluster.kill();
        cluster.startAgain();
    }

    /** Likewise, with work while they are down. */
    void restart(Callable<?> meanwhile) throws Exception {
        cluster.kill();
        meanwhile.call();
        cluster.startAgain();
    }

    void install(String plugin, String... settings) throws Exception {
        var command = new ArrayList<>(moor("plugin install " + plugin));
        Stream.of(settings).forEach(setting -> command.addAll(List.of("--set", setting)));
        run(command);
        plugins.add(plugin);
    }

    /** Submits a service that runs the script and then stays. The fields are JSON members with single quotes. */
    void submit(String id, String fields, String script) throws Exception {
        var app = (ObjectNode) JSON.readTree("{" + fields.replace('\'', '"') + "}");
        app.put("id", id).put("cpus", 0.1).put("mem", 32);
        app.put(
                "cmd",
                "cd $MESOS_SANDBOX || exit; {\n%s\n} >draft 2>&1; mv draft %s.report; sleep 3600 & wait"
                        .formatted(script, id));
        curl("-H", "content-type:application/json", "--data", app.toString(), MASTER + "/v2/apps");
    }

    /** Submits a service and returns its script's output. */
    List<String> task(String id, String fields, String script) throws Exception {
        submit(id, fields, script);
        return report(id);
    }

    List<String> report(String id) throws Exception {
        var file = AWAIT.until(
                "the report of " + id,
                () -> {
                    var found = run(List.of("find", home.toString(), "-name", id + ".report"));
                    assertThat(found).as("The report of %s", get("/v2/apps")).isNotEmpty();
                    return found;
                },
                found -> true);
        return Files.readAllLines(Path.of(file));
    }

    /** Runs a script in a service's task with {@code moor exec}. */
    List<String> exec(String id, String script) throws Exception {
        AWAIT.until(
                id + " runs",
                () -> get("/v2/apps/" + id),
                app -> app.at("/app/tasksRunning").asInt() == 1);
        var command = new ArrayList<>(moor("exec " + id + " -- sh -c"));
        command.add(script);
        return run(command).lines().toList();
    }

    JsonNode awaitHealthy(String id) throws Exception {
        return AWAIT.until(
                id + " is healthy",
                () -> get("/v2/apps/" + id),
                app -> app.at("/app/tasksHealthy").asInt() == 1);
    }

    String failure(String id) throws Exception {
        return AWAIT.until(
                        id + " has failed",
                        () -> get("/v2/apps/" + id).at("/app/lastTaskFailure/message"),
                        JsonNode::isTextual)
                .asText();
    }

    String explain(String id) throws Exception {
        return run(moor("explain " + id));
    }

    void delete(String id) throws Exception {
        curl("-X", "DELETE", MASTER + "/v2/apps/" + id + "?force=true");
    }

    JsonNode get(String path) throws Exception {
        return JSON.readTree(curl(MASTER + path));
    }

    String curl(String... arguments) throws Exception {
        return run(Stream.concat(
                        Stream.of("curl", "-sS", "--fail-with-body", "--noproxy", "*", "-m", "60"),
                        Stream.of(arguments))
                .toList());
    }

    String run(List<String> command) throws Exception {
        var process = inside(command).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor())
                .as("Exit code of %s:%n%s", command, output)
                .isZero();
        return output;
    }

    /** Removes all services and plugins. */
    void reset() throws Exception {
        for (var app : get("/v2/apps").path("apps")) {
            delete(app.path("id").asText().substring(1));
        }
        AWAIT.until(
                "all tasks have stopped",
                () -> get("/state").findValues("tasks"),
                lists -> lists.stream().allMatch(JsonNode::isEmpty));
        while (!plugins.isEmpty()) {
            run(moor("plugin remove " + plugins.removeLast()));
        }
    }

    void stop() throws Exception {
        try {
            cluster.close();
        } finally {
            namespaces.destroy();
        }
    }

    private static List<String> moor(String arguments) {
        return MoorProcess.command(List.of(), List.of(arguments.split(" ", -1)));
    }

    private List<String> nsenter() {
        return List.of("nsenter", "--net", "--mount", "--target=" + namespaces.pid(), "--");
    }

    private ProcessBuilder inside(List<String> command) {
        var builder = new ProcessBuilder(new ArrayList<>(nsenter()));
        builder.command().addAll(command);
        builder.environment().keySet().retainAll(Set.of("PATH", "DOCKER_HOST"));
        builder.environment().put("HOME", home.toString());
        return builder.redirectErrorStream(true);
    }
}
