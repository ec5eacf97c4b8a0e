package io.moorage.benchmarks.volumes;

import io.moorage.benchmarks.cluster.StoreCluster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.ApiRequest;
import io.moorage.codec.DiskFiles;
import io.moorage.endpoints.restic.ResticProgram;
import io.moorage.protocol.api.NamedVolumeApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.FutureTask;

/** Moves and snapshots the volume of a service that keeps writing, and checks every page of each result. */
public final class VolumeBenchmark {
    private static final String NAME = "pages";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int REGISTRATION_POLLS_MAX = 600;

    /** A part of the benchmark. */
    public enum Case {
        move,
        restic,
        snapshot,
        /** Restores the snapshot and checks its pages. It includes that case. */
        recover
    }

    private interface Step {
        void run() throws Exception;
    }

    private final StoreCluster cluster;
    private final Report report;
    private final PageClient service;

    private VolumeBenchmark(StoreCluster cluster, Report report, PageClient service) {
        this.cluster = cluster;
        this.report = report;
        this.service = service;
    }

    public static void measure(StoreCluster cluster, Report report, PageLayout layout, Set<Case> cases, int moves)
            throws Exception {
        report.put("fileSystem", Files.getFileStore(cluster.folder()).type());
        try (var service = new PageClient()) {
            var benchmark = new VolumeBenchmark(cluster, report, service);
            benchmark.deploy(layout);
            if (cases.contains(Case.move)) {
                benchmark.move(moves);
            }
            var peerNanos = cases.contains(Case.restic) ? OptionalLong.of(benchmark.restic()) : OptionalLong.empty();
            long roundBefore = service.round();
            if (cases.contains(Case.snapshot) || cases.contains(Case.recover)) {
                double nanos = (double) benchmark.snapshot();
                peerNanos.ifPresent(
                        peer -> report.single("snapshotRatio", "first snapshot / restic", nanos / peer, ""));
            }
            if (cases.contains(Case.recover)) {
                benchmark.recover(roundBefore);
            }
        }
    }

    /** The task's memory covers the volume, because its cgroup is charged for the page cache. */
    private void deploy(PageLayout layout) throws Exception {
        for (int polls = 0;
                cluster.master().get("/master/slaves").json().path("slaves").size() < StoreCluster.AGENTS.size();
                polls++) {
            if (polls == REGISTRATION_POLLS_MAX) {
                throw new IOException("The agents did not register. Use --data DIR to keep the logs.");
            }
            Thread.sleep(POLL_INTERVAL);
        }
        var classes = Path.of(PageService.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        var file = Files.writeString(cluster.folder().resolve("service.yaml"), """
                moorage: 1
                kind: service
                id: %1$s
                cpus: 1
                mem: %2$dMiB
                volumes: {data: {name: %1$s, size: %2$dMiB, snapshots: {every: "off", freeze: 5m}}}
                command: |
                  exec "$JAVA_HOME/bin/java" -Xmx32m -XX:+UseSerialGC -cp '%3$s' %4$s %5$d %6$d %7$d
                """.formatted(
                        NAME,
                        layout.volumeMib(),
                        classes,
                        PageService.class.getName(),
                        service.port(),
                        layout.pages(),
                        layout.randomPercent()));
        service.awaitTask(timed(() -> cluster.moor("run", file.toString())));
        service.writeRound();
        service.writeRound();
    }

    private void move(int count) throws Exception {
        var outages = new Figures();
        var totals = new Figures();
        for (int done = 1; done <= count; done++) {
            var source = service.directory();
            var move = timed(() -> cluster.moor("volume", "move", NAME));
            outages.add(service.writeUntilReplaced(move));
            totals.add(move.get());
            verifyReplacement(source, service.round());
            report.progress("moves", done, count);
        }
        report.latency("moveOutage", "outage of a move", outages);
        report.latency("move", "whole move", totals);
    }

    private long restic() throws Exception {
        var repository = cluster.folder().resolve("restic");
        var program = ResticProgram.find().toString();
        var backup = timed(() -> {
            run(program, "--repo=" + repository, "init");
            run(program, "--repo=" + repository, "backup", service.directory().toString());
        });
        service.writeDuring(backup);
        DiskFiles.deleteTree(repository);
        report.single("resticSeconds", "restic to a local directory", backup.get() / 1e9, "s");
        return backup.get();
    }

    private long snapshot() throws Exception {
        var snapshot = timed(() -> cluster.moor("volume", "snapshot", NAME));
        long gapNanos = service.writeDuring(snapshot);
        var request = ApiRequest.of(NamedVolumeApi.GET_NAMED_VOLUME, NAME);
        var stored = request.read(cluster.master().send(request)).snapshots().getLast();
        report.single("snapshotSeconds", "first snapshot", snapshot.get() / 1e9, "s");
        report.single("freezeMillis", "freeze", stored.frozenSeconds().toNanos() / 1e6, "ms");
        report.single("snapshotGapMillis", "longest gap between responses", gapNanos / 1e6, "ms");
        return snapshot.get();
    }

    private void recover(long roundBefore) throws Exception {

        var source = service.directory();
        var recovery = timed(() -> cluster.moor("volume", "recover", NAME, "--force", "--yes"));
        service.writeUntilReplaced(recovery);
        report.single("recoverySeconds", "recovery", recovery.get() / 1e9, "s");
        verifyReplacement(source, roundBefore);
    }

    /** Also empties the copy that the agent keeps, to make room for the next step. */
    private void verifyReplacement(Path old, long roundMin) throws IOException {
        if (old.equals(service.directory()) || !old.startsWith(cluster.folder())) {
            throw new IOException("The service did not restart with another copy than '%s'.".formatted(old));
        }
        try (var files = Files.newDirectoryStream(old, "table.*")) {
            for (var file : files) {
                Files.delete(file);
            }
        }
        service.verify(roundMin);
    }

    /** Flushes the writes of earlier steps, and starts a step whose result is its duration in nanoseconds. */
    private FutureTask<Long> timed(Step step) throws IOException, InterruptedException {
        run("sync", "-f", cluster.folder().toString());
        var task = new FutureTask<>(() -> {
            long start = System.nanoTime();
            step.run();
            return System.nanoTime() - start;
        });
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private void run(String... command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
        builder.environment().put("RESTIC_PASSWORD", "benchmark");
        builder.environment()
                .put(
                        "RESTIC_CACHE_DIR",
                        cluster.folder().resolve("restic-cache").toString());
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("'%s' failed: %s".formatted(command[0], output));
        }
    }
}
