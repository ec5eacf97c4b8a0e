package io.moorage.benchmarks.transfer;

import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.TaskEvents;
import io.moorage.benchmarks.ingress.IngressServers;
import io.moorage.codec.DiskFiles;
import io.moorage.server.process.Background;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Moves one file in each way, and compares every copy with it. Each method returns its duration in nanoseconds. */
final class Transfers implements AutoCloseable {
    private static final String FILE = "data";

    private final BenchCluster cluster;
    private final Path source;
    private final Path target;
    private final Path log;
    private final int tlsPort = BenchMaster.freePort();
    private final int taskPort = BenchMaster.freePort();
    private final int localPort = BenchMaster.freePort();
    private final List<Process> processes = new ArrayList<>();
    private volatile long clientPid;
    private long forwardPid;

    Transfers(BenchCluster cluster) throws IOException {
        this.cluster = cluster;
        source = Files.createDirectories(cluster.folder().resolve("source")).resolve(FILE);
        target = Files.createDirectories(cluster.folder().resolve("target")).resolve(FILE);
        log = cluster.folder().resolve("client.log");
    }

    /** Starts the cluster, nginx and {@code moor port-forward}. nginx also listens on the port of a task that only holds it. */
    void start(long bundleBytes, int bundles) throws Exception {
        var pem = Files.writeString(cluster.folder().resolve("nginx.pem"), IngressServers.certificate());
        processes.add(
                new IngressServers(cluster.folder()).nginx("""
                listen 127.0.0.1:%d; listen 127.0.0.1:%d ssl; ssl_protocols TLSv1.3; ssl_ecdh_curve X25519;
                ssl_certificate "%3$s"; ssl_certificate_key "%3$s"; root "%4$s";
                """.formatted(taskPort, tlsPort, pem, source.getParent())));
        cluster.startWithResources(
                "cpus:2;mem:2048;ports:[%1$d-%1$d]".formatted(taskPort),
                "--bundle-max=%dB".formatted(bundleBytes),
                "--bundle-quota=%dB".formatted(bundleBytes * bundles));
        try (var events = new TaskEvents(cluster.master())) {
            var app = Apps.withPort(Apps.process(0, "exec sleep 86413"));
            new Apps(cluster.master()).create(app);
            events.await("the task with the port", TaskEvents.TaskEvent::running);
        }
        var forward = start(cluster.launcher("port-forward", Apps.path(0), localPort + ":PORT0"));
        forwardPid = forward.pid();
        if (forward.inputReader(StandardCharsets.UTF_8).readLine() == null) {
            requireSuccess(forward);
        }
    }

    /** Returns the process of the command that transferred last. */
    long clientPid() {
        return clientPid;
    }

    void createFile(long size) throws IOException {
        var random = new SplittableRandom();
        var block = new byte[1 << 20];
        try (var out = Files.newOutputStream(source)) {
            for (long left = size; left > 0; left -= block.length) {
                random.nextBytes(block);
                out.write(block, 0, (int) Math.min(left, block.length));
            }
        }
    }

    /** Keeps the client and the disk writes of earlier steps out of the next measurement. */
    void prepare() throws IOException, InterruptedException {
        clientPid = 0;
        requireSuccess(start(new ProcessBuilder("sync", "-f", source.toString())));
    }

    long peer() throws IOException, InterruptedException {
        return fetch(
                "--cacert", cluster.folder().resolve("nginx.pem").toString(), "https://localhost:" + tlsPort + "/data");
    }

    long forward() throws IOException, InterruptedException {
        clientPid = forwardPid;
        return fetch("http://127.0.0.1:" + localPort + "/data");
    }

    /** Lasts from the client's start until the task's command runs. */
    long upload() throws IOException, InterruptedException {
        var start = Instant.now();
        var started = batchRun("pwd > \"$1\" && cmp data \"$0\" >&2", "--workdir=" + source.getParent());
        return Duration.between(start, started.marked()).toNanos();
    }

    /** Lasts from the end of the task's command until the client exits. */
    long download() throws IOException, InterruptedException {
        var run = batchRun("cp \"$0\" data && sync data && pwd > \"$1\"", "--output=" + FILE);
        verifyTarget();
        return Duration.between(run.marked(), run.exited()).toNanos();
    }

    /** Starts a reader that fetches the file through the forwarded port again and again. */
    Process startReader(long bytesPerSecond) throws IOException {
        return start(curl(
                        "--limit-rate",
                        Long.toString(bytesPerSecond),
                        "http://127.0.0.1:" + localPort + "/data?[1-999999]")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD));
    }

    /** When the task wrote its marker file, and when the client exited. */
    private record BatchRun(Instant marked, Instant exited) {}

    /** The script gets the source file and the marker file, in which it must name its sandbox. */
    private BatchRun batchRun(String script, String flag) throws IOException, InterruptedException {
        var marker = cluster.folder().resolve("marker");
        var client = start(
                cluster.launcher("batch", "run", flag, "--", "sh", "-c", script, source.toString(), marker.toString())
                        .directory(target.resolveSibling("").toFile())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD));
        clientPid = client.pid();
        requireSuccess(client);
        var run = new BatchRun(Files.getLastModifiedTime(marker).toInstant(), Instant.now());
        var sandbox = Path.of(Files.readString(marker).strip()).toRealPath();
        if (sandbox.startsWith(cluster.data().toRealPath())) {
            DiskFiles.deleteTree(sandbox); // Large runs would fill the disk.
        }
        Files.delete(marker);
        return run;
    }

    private long fetch(String... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        requireSuccess(start(curl(arguments).redirectOutput(target.toFile())));
        requireSuccess(start(new ProcessBuilder("sha256sum", target.toString())));
        long nanos = System.nanoTime() - start;
        verifyTarget();
        return nanos;
    }

    private static ProcessBuilder curl(String... arguments) {
        var command = new ArrayList<>(List.of("curl", "-q", "-fsS", "--fail-early", "--noproxy", "*"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    private void verifyTarget() throws IOException {
        long mismatch = Files.mismatch(source, target);
        if (mismatch >= 0) {
            throw new IOException("The copy differs from the file at byte %d.".formatted(mismatch));
        }
        Files.delete(target);
    }

    private Process start(ProcessBuilder builder) throws IOException {
        var process = builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        processes.add(process);
        return process;
    }

    void requireSuccess(Process process) throws IOException, InterruptedException {
        if (process.waitFor() != 0) {
            throw new IOException(
                    "A command exited with code %d: %s".formatted(process.exitValue(), Background.tail(log, 0)));
        }
    }

    @Override
    public void close() throws IOException {
        processes.forEach(Process::destroy);
        Files.deleteIfExists(source);
        Files.deleteIfExists(target);
    }
}
