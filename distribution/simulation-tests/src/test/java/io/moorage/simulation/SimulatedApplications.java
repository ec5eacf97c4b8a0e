package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client of the application operator that also plays the programs. A command that starts with {@code crash} or {@code fail} exits
 * with 1 after a second, one that starts with {@code ok} exits with 0, and the others keep running.
 */
final class SimulatedApplications {
    static final String WORKLOADS = "/moorage/v1/workloads/";
    static final String APPLICATIONS = WORKLOADS + "application";

    private static final Duration RELEASE_MAX = Duration.ofMinutes(20);

    /** The command of every task, in the order of their starts. */
    final List<String> started = new ArrayList<>();

    private final SimulatedCluster cluster;
    private final Map<String, Instant> startedAt = new HashMap<>();
    private Duration step = Duration.ofMillis(250);
    private Runnable afterStep = () -> {};

    SimulatedApplications(SimulatedCluster cluster) {
        this.cluster = cluster;
        Stream.of("a", "b", "c").forEach(name -> cluster.addAgent(name, 16, 65_536));
        cluster.trustOperators();
        cluster.settle();
    }

    /** Returns a definition. Its fields are JSON with single quotes. */
    static String service(String id, String command, String... fields) {
        return part("service", id, command, fields);
    }

    static String job(String id, String command, String... fields) {
        return part("job", id, command, fields);
    }

    private static String part(String kind, String id, String command, String... fields) {
        return "{'moorage': 1, 'kind': '%s', 'id': '%s', 'command': '%s'%s}"
                .formatted(
                        kind, id, command, Stream.of(fields).map(", "::concat).collect(Collectors.joining()));
    }

    static String request(String id, String fields, String... parts) {
        return "{'moorage': 1, 'kind': 'application', 'id': '%s', %s 'parts': [%s]}"
                .formatted(id, fields.isEmpty() ? "" : fields + ",", String.join(", ", parts))
                .replace('\'', '"');
    }

    SimulatedResponse submit(String id, String fields, String... parts) {
        return cluster.put(APPLICATIONS, request(id, fields, parts));
    }

    /** Submits a release, and returns it once it has ended. */
    JsonNode run(String id, String fields, String... parts) {
        return await(id, submit(id, fields, parts));
    }

    JsonNode act(String id, String action, String arguments) {
        var response = cluster.post(APPLICATIONS + "/" + id + "?action=" + action, arguments.replace('\'', '"'));
        return await(response.json().at("/output/id").asText(), response);
    }

    JsonNode await(String id, SimulatedResponse response) {
        assertThat(response.status()).as(response.body()).isLessThan(300);
        long submission = response.json().path("submission").asLong();
        until(() -> status(id).path("submission").asLong() >= submission
                && newest(id).hasNonNull("endedAt"));
        return newest(id);
    }

    void until(BooleanSupplier condition) {
        var end = cluster.now().plus(RELEASE_MAX);
        while (!condition.getAsBoolean()) {
            assertThat(cluster.now()).as(() -> cluster.get(APPLICATIONS).body()).isBefore(end);
            step();
        }
    }

    void pass(Duration time) {
        var end = cluster.now().plus(time);
        until(() -> !cluster.now().isBefore(end));
    }

    void afterEachStep(Runnable check) {
        afterStep = check;
    }

    void stepBy(Duration time) {
        step = time;
    }

    private void step() {
        cluster.advance(step);
        for (var task : cluster.tasks()) {
            if (startedAt.putIfAbsent(task.id(), cluster.now()) == null) {
                started.add(task.command());
            } else if (task.command().matches("(crash|fail|ok).*")
                    && startedAt.get(task.id()).plusSeconds(1).isBefore(cluster.now())) {
                cluster.exit(task, task.command().startsWith("ok") ? 0 : 1);
            }
        }
        afterStep.run();
    }

    JsonNode report(String id) {
        return cluster.get(APPLICATIONS + "/" + id).json();
    }

    JsonNode status(String id) {
        return report(id).path("status");
    }

    JsonNode newest(String id) {
        return status(id).at("/releases/0");
    }

    /** Returns the committed status, also while no master leads. */
    JsonNode committed(String id) {
        return new SimulatedResponse(
                        200,
                        cluster.state()
                                .getOrDefault("statuses/" + id, Blob.utf8("{}"))
                                .toUtf8())
                .json()
                .at("/fields/status");
    }

    /** Returns a workload's complete definition, which is missing if it does not exist. */
    JsonNode stored(String kind, String id) {
        return cluster.get(WORKLOADS + kind + "/" + id + "?view=definition")
                .json()
                .path("complete");
    }

    List<String> running() {
        return cluster.tasks().stream().map(RunningTask::command).sorted().toList();
    }

    List<String> taskIds() {
        return cluster.tasks().stream().map(RunningTask::id).sorted().toList();
    }

    static String phase(JsonNode release) {
        return release.path("phase").asText() + ": " + release.path("message").asText();
    }
}
