package io.moorage.benchmarks.cluster;

import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.Moor;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.LocalMasters;
import io.moorage.cli.client.MasterClient;
import io.moorage.codec.DiskFiles;
import io.moorage.server.agent.RuntimeChoice;
import io.moorage.server.process.StartCache;
import io.moorage.server.up.UpFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An {@code up} of the benchmark's own, on a free port and data of its own; none of its processes is left after {@link #close}. */
public final class BenchCluster implements AutoCloseable {
    private final Invocation invocation;
    private final ClusterAccess access;
    private final Path caches;
    private final Path folder;
    private final boolean temporary;
    private final Cleanup cleanup;
    private boolean removed;

    private BenchCluster(Invocation user, Path folder, boolean temporary, boolean tls) throws IOException {
        access = new ClusterAccess(folder, user, tls);
        invocation = access.invocation();
        caches = user.moorHome().resolve("cache");
        this.folder = folder;
        this.temporary = temporary;
        cleanup = new Cleanup(this::remove, invocation.err());
    }

    /** Uses {@code data}, if given, instead of a temporary directory, and keeps it with its logs until the next run. */
    public static BenchCluster in(Optional<Path> data, Invocation invocation, boolean tls) throws IOException {
        Path folder = data.isPresent()
                ? Files.createDirectories(data.get().toAbsolutePath())
                : Files.createTempDirectory("moor-bench-");
        var cluster = new BenchCluster(invocation, folder, data.isEmpty(), tls);
        if (Files.exists(cluster.data())) {
            cluster.purge();
        }
        return cluster;
    }

    /** Starts it; returns when it is ready, with how many milliseconds that took. */
    public double start(RuntimeChoice runtime) {
        return start(runtime, invocation.environment());
    }

    /** The same, with the start-up cache if there is one, or without. */
    public double start(boolean cache) {
        var environment = new HashMap<>(invocation.environment());
        environment.put(StartCache.DECLINED, cache ? "" : "1");
        return start(RuntimeChoice.process, environment);
    }

    /** Starts it with an agent that offers these resources, whatever the host has. */
    public void startWithResources(String resources, String... flags) {
        start(
                RuntimeChoice.process,
                invocation.environment(),
                Stream.concat(Stream.of("--resources", resources), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private double start(RuntimeChoice runtime, Map<String, String> environment, String... more) {
        long from = System.nanoTime();
        var up = Stream.of(
                "up", "--detach", "--http", "127.0.0.1:0", "--runtime", runtime.name(), "--data", data().toString());
        // Tasks use the benchmark's own files.
        var flags = Stream.of(access.flags(), List.of("--switch-user=false"), List.of(more))
                .flatMap(List::stream);
        moor(environment, Stream.concat(up, flags).toArray(String[]::new));
        double millis = (System.nanoTime() - from) / 1e6;
        access.signIn(port());
        return millis;
    }

    /** Starts three master processes and an agent. */
    public LocalMasters startThreeMasters() {
        start(RuntimeChoice.process, invocation.environment(), "--masters=3");
        return new LocalMasters(data());
    }

    public void stop() {
        moor(invocation.environment(), "down", "--data", data().toString());
    }

    public MasterClient master() {
        return master(port());
    }

    /** Returns a client of one of several masters. */
    public MasterClient master(int port) {
        return access.client(port);
    }

    /** Returns the certificate of the cluster's authority as PEM, if it has TLS. */
    public Optional<String> authority() {
        return access.secret().map(file -> moor("cluster", "authority", "--cluster-secret=" + file));
    }

    public Endpoint endpoint() {
        return access.endpoint(port());
    }

    /** Returns a command of the real launcher for this cluster, with the user's startup caches. */
    public ProcessBuilder launcher(String... arguments) throws IOException {
        var link = Files.createDirectories(invocation.moorHome()).resolve("cache");
        if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(link, Files.createDirectories(caches));
        }
        var builder = new ProcessBuilder(System.getProperty("moorage.launcher", "moor"));
        builder.command().addAll(List.of(arguments));
        builder.environment().remove(Credential.VARIABLE);
        builder.environment().put("MOOR_MASTER", endpoint().url());
        builder.environment().put("HOME", invocation.home().toString());
        return builder;
    }

    private int port() {
        return running().address().port();
    }

    public ProcessFigures up() {
        return new ProcessFigures(running().pid());
    }

    /** There is one from the first process task on. */
    public ProcessFigures keeper() throws IOException {
        return ProcessFigures.ofPidFile(data().resolve("agent/keeper/keeper.pid"));
    }

    /** For what a benchmark needs besides. */
    public Path folder() {
        return folder;
    }

    public Path data() {
        return folder.resolve("d");
    }

    private UpFiles.Record running() {
        return new UpFiles(data())
                .running()
                .orElseThrow(() -> FailedException.refused(
                        "The benchmark cluster has stopped.",
                        "See the log at '%s'.".formatted(new UpFiles(data()).log()),
                        "Use --data DIR to keep the log."));
    }

    /** Runs a verb that asks this cluster, and returns its output. */
    public String moor(String... arguments) {
        return moor(invocation.environment(), arguments);
    }

    /** Synchronized, so that a removal at exit neither overtakes a start nor is followed by one. */
    private synchronized String moor(Map<String, String> environment, String... arguments) {
        if (removed) {
            throw FailedException.refused(
                    "The benchmark was interrupted.", "Its cluster has been stopped.", "Run it again.");
        }
        var printed = new ByteArrayOutputStream();
        var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var quiet =
                new Invocation(stream, stream, environment, invocation.home(), invocation.clock(), List.of(arguments));
        int code = Moor.run(quiet, arguments);
        if (code != 0) {
            throw FailedException.refused(
                    "'moor %s' exited with code %d.".formatted(arguments[0], code),
                    printed.toString(StandardCharsets.UTF_8),
                    "Fix the error above and rerun the benchmark.");
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    /** Reports the memory and CPU time of its processes. */
    public void reportUsage(RuntimeChoice runtime, Report report) throws IOException {
        report.single("rssUpMib", "memory of moor up", up().residentMib(), "MiB");
        report.put("cpuUpSeconds", up().cpuSeconds());
        if (runtime != RuntimeChoice.docker) {
            report.single("rssKeeperMib", "memory of the keeper", keeper().residentMib(), "MiB");
            report.put("cpuKeeperSeconds", keeper().cpuSeconds());
        }
    }

    @Override
    public void close() throws IOException {
        cleanup.close();
    }

    private synchronized void remove() throws IOException {
        if (temporary) {
            purge();
            DiskFiles.deleteTree(folder);
        } else {
            stop();
        }
        removed = true;
    }

    private void purge() {
        moor("down", "--purge", "--yes", "--data", data().toString());
    }
}
