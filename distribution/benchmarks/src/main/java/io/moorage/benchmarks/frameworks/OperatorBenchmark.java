package io.moorage.benchmarks.frameworks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.report.Commits;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;

/** The time from a child's change until the function of its operator, in its own process, is called with that change. */
public record OperatorBenchmark(BenchCluster cluster, Report report) {
    private static final String KIND = "/moorage/v1/workloads/probe";
    private static final int WARM_UP = 20;
    private static final int POLLS_MAX = 200;

    /** Longer than a change should take, so that polling does not compete with it. */
    private static final Duration POLL_EVERY = Duration.ofMillis(150);

    public void measure(int count) throws IOException, InterruptedException {
        cluster.moor(
                "plugin",
                "install",
                ProbeZip.write(cluster.folder(), "probe", ProbeOperator.class, Map.of())
                        .toString());
        try (var lines = new FirstLines(cluster.folder())) {
            var probe = definition("probe", "probe", lines.command(1));
            cluster.master()
                    .put(KIND, probe)
                    .orFail("Cannot create the operator's workload.", "Check the cluster log.");
            var exits = new Figures();
            var updates = new Figures();
            for (int round = 1; round <= WARM_UP + count; round++) {
                long exit = exit(lines);
                long update = update(round % 2 == 1);
                if (round > WARM_UP) {
                    exits.add(exit);
                    updates.add(update);
                    report.progress("changes", round - WARM_UP, count);
                }
            }
            report.latency("exit", "SIGKILL of a child's process to the operator's call", exits);
            report.latency("update", "PUT of a child to the operator's call", updates, Commits.of(cluster.master()));
        }
    }

    private long exit(FirstLines lines) throws InterruptedException {
        var process = lines.await(1);
        await(status -> !status.path("task").asText().isEmpty());
        var handle = FirstLines.process(process);
        long from = System.nanoTime();
        handle.destroyForcibly();
        return seenAfter(from, "exitNanos");
    }

    private long update(boolean modified) throws InterruptedException {
        await(status -> !status.path("task").asText().isEmpty());
        var child =
                definition("service", "probe/idle", modified ? "false" : "true").put("instances", 0);
        var apps = new Apps(cluster.master());
        long from = System.nanoTime();
        apps.create(child);
        return seenAfter(from, "modifiedNanos");
    }

    private static ObjectNode definition(String kind, String id, String command) {
        return Json.object().put("moorage", 1).put("kind", kind).put("id", id).put("command", command);
    }

    private long seenAfter(long fromNanos, String field) throws InterruptedException {
        return await(status -> status.path(field).asLong() > fromNanos)
                        .path(field)
                        .asLong()
                - fromNanos;
    }

    private JsonNode await(Predicate<JsonNode> condition) throws InterruptedException {
        for (int polls = 1; ; polls++) {
            Thread.sleep(POLL_EVERY);
            var workload = cluster.master().get(KIND + "/probe").json();
            if (condition.test(workload.path("status"))) {
                return workload.path("status");
            }
            if (polls == POLLS_MAX) {
                throw FailedException.refused(
                        "The operator did not see a change.",
                        "Its workload is %s.".formatted(workload),
                        "Use --data DIR to keep the log.");
            }
        }
    }
}
