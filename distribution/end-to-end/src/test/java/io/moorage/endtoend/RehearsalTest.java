package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Offset.offset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the predictions of {@code moor rehearse} with real runs. It needs an otherwise idle machine, as the soak does. */
@Tag("full")
@Tag("soak")
class RehearsalTest {
    private static final String SECRET = "never-exported";
    private static final int JOB_TASKS = 24;

    @TempDir
    private Path directory;

    private record Figures(double meanWait, double finish) {}

    @Test
    void shouldPredictAChangedQuotaAndOneAgentLess() throws IOException {
        var export = directory.resolve("history.jsonl").toString();
        JsonNode limited;
        JsonNode smaller;
        try (var cluster = start(3)) {
            var real = runWork(cluster);
            limited = new ObjectMapper().readTree(cluster.run("rehearse", "--quota", "ml:cpus=1", "-o", "json"));
            // The output of a command includes that of its earlier runs.
            int earlier = cluster.run("rehearse", "--export", export).length();
            cluster.run("down");
            smaller = new ObjectMapper()
                    .readTree(cluster.run("rehearse", "--from", export, "--agents", "-1", "-o", "json")
                            .substring(earlier));

            assertClose(limited.path("recorded"), real);
            assertClose(limited.path("unchanged"), real);
            assertThat(limited.at("/trust/matches").asBoolean()).isTrue();
            assertThat(Files.readString(Path.of(export))).contains("/web").doesNotContain(SECRET, "sleep");
            for (var changed : List.of(limited, smaller)) {
                assertThat(changed.at("/changed/all/meanSeconds").asDouble()).isGreaterThan(real.meanWait() + 2);
            }
        }
        try (var cluster = start(3)) {
            cluster.api().put("/moorage/v1/quota/ml", "{\"limits\": {\"cpus\": 1}}");
            assertClose(limited.path("changed"), runWork(cluster));
            cluster.run("down");
        }
        try (var cluster = start(2)) {
            assertClose(smaller.path("changed"), runWork(cluster));
            cluster.run("down");
        }
    }

    private static LocalCluster start(int agents) throws IOException {
        var cluster = new LocalCluster()
                .start(
                        "--runtime",
                        "process",
                        "--agents",
                        "" + agents,
                        "--resources",
                        "cpus:%d;mem:%d".formatted(2 * agents, 1024 * agents));
        cluster.await(
                "all agents have joined",
                () -> cluster.api().require("/master/slaves").path("slaves").size() == agents);
        return cluster;
    }

    /** A service, an array, an array with a limit on its concurrency, and a gang that follows that. */
    private static Figures runWork(LocalCluster cluster) {
        Function<String, String> json = fields -> "{'mem': 32, 'env': {'KEY': '%s'}, %s}"
                .formatted(SECRET, fields)
                .replace('\'', '"');
        cluster.api().post("/v2/apps", json.apply("'id': 'web', 'role': 'shop', 'cpus': 1, 'cmd': 'sleep 600'"));
        cluster.await(
                "the service runs",
                () -> cluster.api()
                                .require("/v2/apps/web")
                                .at("/app/tasksRunning")
                                .asInt()
                        == 1);
        Stream.of(
                        "'id': 'report', 'role': 'etl', 'array': 8, 'concurrency': 2, 'cpus': 1, 'command': 'sleep 3'",
                        "'id': 'sweep', 'role': 'ml', 'array': 14, 'cpus': 1, 'command': 'sleep 4'",
                        "'id': 'merge', 'role': 'etl', 'array': 2, 'gang': true, 'after': ['report'], 'cpus': 0.5, 'command': 'sleep 5'")
                .forEach(job -> cluster.api().post("/moorage/v1/batch", json.apply(job)));
        Supplier<List<JsonNode>> tasks = () -> cluster.api()
                .require("/moorage/v1/history/tasks?running=true")
                .path("tasks")
                .valueStream()
                .toList();
        Await.atMost(Duration.ofMinutes(3))
                .until(
                        "all jobs have ended",
                        () -> tasks.get().stream()
                                        .filter(task -> task.has("end"))
                                        .count()
                                == JOB_TASKS);
        return measure(tasks.get());
    }

    private static Figures measure(List<JsonNode> tasks) {
        var jobs = tasks.stream().filter(task -> task.has("end")).toList();
        double reportEnd = jobs.stream()
                .filter(task -> task.at("/workload/id").asText().equals("report"))
                .mapToDouble(task -> time(task, "/end/at"))
                .max()
                .orElseThrow();
        return new Figures(
                tasks.stream()
                        .mapToDouble(task -> time(task, "/launchedAt")
                                - (task.at("/request/after").isEmpty()
                                        ? time(task, "/request/submittedAt")
                                        : reportEnd))
                        .average()
                        .orElseThrow(),
                jobs.stream().mapToDouble(task -> time(task, "/end/at")).max().orElseThrow()
                        - jobs.stream()
                                .mapToDouble(task -> time(task, "/request/submittedAt"))
                                .min()
                                .orElseThrow());
    }

    private static double time(JsonNode task, String field) {
        return Instant.parse(task.at(field).asText()).toEpochMilli() / 1000.0;
    }

    private static void assertClose(JsonNode outcome, Figures real) {
        var predicted = new Figures(
                outcome.at("/all/meanSeconds").asDouble(),
                outcome.at("/all/finishSeconds").asDouble());
        System.out.println("predicted " + predicted + ", real " + real);
        assertThat(predicted.meanWait()).isCloseTo(real.meanWait(), offset(Math.max(1, real.meanWait() / 10)));
        assertThat(predicted.finish()).isCloseTo(real.finish(), offset(Math.max(1, real.finish() / 10)));
    }
}
