package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.scale.ControlPlane;
import io.moorage.benchmarks.scale.MooragePlane;
import io.moorage.benchmarks.scale.Shape;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Fills Kubernetes' control plane and then a master with the same tasks, and reports their rates and memory. */
public final class KubernetesBenchmark {

    public static final List<String> PROGRAMS =
            List.of("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager", "openssl");

    private static final String KUBERNETES_SIMULATES = "Kubernetes' nodes are only API objects, without kubelets. A pod"
            + " counts when it is bound; it never runs and has no status updates.";
    private static final String MOORAGE_SIMULATES = "Moorage's agents are simulated on the same cores, each with a TLS"
            + " connection, and start no process. A task counts when its status 'running' is acknowledged.";

    /** A run fails when no task has started for this long. */
    private static final Duration STALL = Duration.ofMinutes(2);

    private final Map<String, String> executables;
    private final Duration settle;
    private final Invocation invocation;
    private final Report report;

    private record Result(double perSecond, double residentMib, double kibPerTask) {}

    /** {@code executables} has the path of each of {@link #PROGRAMS}, and {@code settle} is the idle time before a run. */
    public KubernetesBenchmark(Map<String, String> executables, Duration settle, Invocation invocation, Report report) {
        this.executables = executables;
        this.settle = settle;
        this.invocation = invocation;
        this.report = report;
    }

    public void measure(Path folder, List<Shape> shapes) throws IOException, InterruptedException {
        if (!NetworkNamespace.isClosed()) {
            throw new IllegalStateException(
                    "Kubernetes must run in a network namespace with only a loopback interface.");
        }
        report.put("simulatedKubernetes", KUBERNETES_SIMULATES);
        report.put("simulatedMoorage", MOORAGE_SIMULATES);
        for (var shape : shapes) {
            compare(folder.resolve(Long.toString(shape.tasks())), shape);
        }
        invocation.out().println(KUBERNETES_SIMULATES);
        invocation.out().println(MOORAGE_SIMULATES);
    }

    private void compare(Path folder, Shape shape) throws IOException, InterruptedException {
        Result peer;
        try (var plane = new KubernetesPlane(folder.resolve("kubernetes"), shape, executables, invocation.err())) {
            report.put("kubernetes", plane.version("kube-apiserver"));
            report.put("etcd", plane.version("etcd"));
            peer = fill("Kubernetes", plane, shape.tasks());
        }
        Result own;
        try (var plane = new MooragePlane(folder.resolve("moorage"), shape, invocation)) {
            own = fill("Moorage", plane, shape.tasks());
        }
        rows(shape, "perSecond", "started", own.perSecond(), peer.perSecond(), "per second");
        rows(shape, "residentKibPerTask", "memory growth per task", own.kibPerTask(), peer.kibPerTask(), "KiB");
        rows(shape, "residentMib", "memory at the end", own.residentMib(), peer.residentMib(), "MiB");
    }

    /** Forces no garbage collection, because only one of the systems offers that. */
    private Result fill(String name, ControlPlane plane, long tasks) throws IOException, InterruptedException {
        report.say("%s: starting %d tasks".formatted(name, tasks));
        plane.start();
        Thread.sleep(settle);
        double before = plane.residentMib();
        long start = System.nanoTime();
        plane.submit();
        long changed = System.nanoTime();
        for (long count = plane.startedTasks(), previous = count; count < tasks; count = plane.startedTasks()) {
            long now = System.nanoTime();
            if (count != previous) {
                previous = count;
                changed = now;
            } else if (now - changed > STALL.toNanos()) {
                throw FailedException.refused(
                        "The benchmark stalled.",
                        "%s started %d of %d tasks.".formatted(name, count, tasks),
                        "Use --data DIR to keep the logs.");
            }
            // Reading Kubernetes' counter costs it CPU time, so the reads are frequent only near the end.
            long millisLeft = (now - start) / 1_000_000 * (tasks - count) / Math.max(1, count);
            Thread.sleep(Math.clamp(millisLeft / 4, 20, 500));
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        double after = plane.residentMib();
        report.say("%s: %.1f s; resident memory went from %.0f to %.0f MiB".formatted(name, seconds, before, after));
        return new Result(tasks / seconds, after, (after - before) * 1024 / tasks);
    }

    private void rows(Shape shape, String figure, String what, double own, double peer, String unit) {
        var field = figure + shape.tasks();
        var title = "%d tasks, %s: ".formatted(shape.tasks(), what);
        report.single(field, title + "Moorage", own, unit);
        report.single(field + "Kubernetes", title + "Kubernetes", peer, unit);
        report.single(field + "Ratio", title + "Moorage / Kubernetes", own / peer, "");
    }
}
