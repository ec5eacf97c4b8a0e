package io.moorage.benchmarks.tasks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.TaskEvents;
import io.moorage.benchmarks.report.Commits;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** From a request to a running container, and {@code docker run -d} or {@code podman run -d} of the same image with the same limits, alternately. */
public final class DockerBenchmark {
    private static final int MEM_MIB = 32;
    private static final Duration GAP = Duration.ofMillis(300);
    private static final List<String> COMMAND = List.of("/bin/busybox", "sleep", "86413");
    private static final int NUMBER_FIRST = 2_000_000;

    private final BenchCluster cluster;
    private final Apps apps;
    private final TaskEvents events;
    private final DockerCommand docker;
    private final Report report;

    public DockerBenchmark(BenchCluster cluster, TaskEvents events, Report report, boolean podman) {
        this.docker = new DockerCommand(podman);
        this.cluster = cluster;
        this.apps = new Apps(cluster.master());
        this.events = events;
        this.report = report;
    }

    public void measure(int count) throws IOException, InterruptedException {
        docker.makeImage(cluster.folder());
        String name = docker.name();
        if (name.equals("podman")) {
            cluster.moor(
                    "plugin", "install", name, "--set", "options=" + String.join(",", DockerCommand.PODMAN_OPTIONS));
            awaitRuntime(name);
        }
        report.put(name, docker.version());
        // The first of either is not counted.
        ours(NUMBER_FIRST);
        plain();
        var ours = new Figures();
        var plain = new Figures();
        for (int i = 1; i <= count; i++) {
            ours.add(ours(NUMBER_FIRST + i));
            plain.add(plain());
            report.progress("containers", i, count);
        }
        report.latency(name, "PUT to TASK_RUNNING, container", ours, Commits.of(apps.master()));
        report.latency(name + "Run", name + " run -d", plain);
        report.single(
                name + "Ratio",
                "ratio of Moorage to %s run, p50".formatted(name),
                ours.quantile(0.5) / plain.quantile(0.5),
                "");
    }

    /** The master learns of a runtime a moment after its installation. */
    private void awaitRuntime(String name) throws InterruptedException {
        for (int i = 0; i < 100 && !cluster.moor("agents").contains(name); i++) {
            events.pause(GAP);
        }
    }

    /** One container at a time on either side, so that neither engine's list grows. */
    private long ours(int number) throws InterruptedException {
        events.pause(GAP);
        String name = Apps.name(number);
        long from = System.nanoTime();
        apps.create(app(number));
        long nanos = events.await(name + " to start", event -> event.ofApp(name) && event.running())
                        .atNanos()
                - from;
        apps.delete(number);
        events.await(name + " to terminate", event -> event.ofApp(name) && event.ended());
        return nanos;
    }

    private long plain() throws InterruptedException {
        events.pause(GAP);
        long from = System.nanoTime();
        String id = docker.start(MEM_MIB, COMMAND);
        long nanos = System.nanoTime() - from;
        docker.remove(id);
        return nanos;
    }

    private ObjectNode app(int number) {
        var app = Apps.withPort(Apps.service(Apps.path(number), "", 0.1, MEM_MIB))
                .put("image", DockerCommand.IMAGE)
                .put("runtime", docker.name())
                .put("network", "host")
                .put("stopTimeout", "0s");
        COMMAND.forEach(app.putArray("command")::add);
        return app;
    }
}
