package io.moorage.benchmarks.cluster;

import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.codec.DiskFiles;
import io.moorage.server.process.Background;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A {@code moor master} in a process of its own, with the launcher's flags for it, on a free port. */
public final class BenchMaster implements AutoCloseable {
    /** The flags of {@code moor master}, one per line, with its start-up cache. */
    private static final String MASTER_FLAGS = "moorage.master.flags";

    private static final List<String> FLAGS = List.of("-XX:+UseG1GC", "-XX:MaxGCPauseMillis=50");
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(20);

    private final Path folder;
    private final boolean temporary;
    private final Process process;
    private final ClusterAccess access;
    private final int port;
    private final Cleanup cleanup;
    private MasterClient client;

    private BenchMaster(Path folder, boolean temporary, ClusterAccess access, int port, List<String> options) {
        this.folder = folder;
        this.temporary = temporary;
        this.access = access;
        this.port = port;
        client = access.anonymous(port);
        var arguments =
                new ArrayList<>(List.of("master", "--http=127.0.0.1:" + port, "--data=" + folder.resolve("master")));
        arguments.addAll(access.flags());
        arguments.addAll(options);
        process = Background.start(access.invocation(), flags(), arguments, folder.resolve("master.log"));
        cleanup = new Cleanup(this::remove, access.invocation().err());
    }

    /** Uses {@code data}, if given, instead of a temporary directory, and keeps it with its logs. */
    public static BenchMaster start(Optional<Path> data, Invocation invocation, boolean tls, String... options)
            throws IOException {
        var master = launch(data, invocation, tls, freePort(), List.of(options));
        try {
            master.awaitReady();
            return master;
        } catch (RuntimeException failed) {
            master.close();
            throw failed;
        }
    }

    /** Starts a master without waiting for it, because one of several is not ready without the others. */
    public static BenchMaster launch(
            Optional<Path> data, Invocation invocation, boolean tls, int port, List<String> options)
            throws IOException {
        var folder = createFolder(data);
        return new BenchMaster(folder, data.isEmpty(), new ClusterAccess(folder, invocation, tls), port, options);
    }

    /** Starts another master of the same cluster, without waiting for it. */
    public BenchMaster launchAnother(Optional<Path> data, int otherPort, List<String> options) throws IOException {
        return new BenchMaster(createFolder(data), data.isEmpty(), access, otherPort, options);
    }

    private static Path createFolder(Optional<Path> data) throws IOException {
        return data.isPresent()
                ? Files.createDirectories(data.get().toAbsolutePath())
                : Files.createTempDirectory("moor-bench-");
    }

    /** Sends SIGKILL. */
    public void kill() {
        process.destroyForcibly();
    }

    /** Returns the launcher's flags. Without a launcher, they are those of this process, but for its heap and collector. */
    private static List<String> flags() {
        var given = System.getProperty(MASTER_FLAGS, "");
        if (!given.isEmpty()) {
            return given.lines().toList();
        }
        var flags = new ArrayList<>(FLAGS);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !flag.startsWith("-X"))
                .forEach(flags::add);
        return flags;
    }

    public static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    public void awaitReady() {
        long end = System.nanoTime() + START_MAX.toNanos();
        while (!client.answers() || !client.get("/moorage/v1/ready").ok()) {
            if (!process.isAlive() || System.nanoTime() > end) {
                throw FailedException.refused(
                        "The benchmark master is not ready.",
                        Background.tail(folder.resolve("master.log"), 0),
                        "Fix the error above and rerun the benchmark.");
            }
            LockSupport.parkNanos(LOOK_INTERVAL.toNanos());
        }
        access.signIn(port);
        client = access.client(port);
    }

    public Path folder() {
        return folder;
    }

    public MasterClient client() {
        return client;
    }

    public Endpoint endpoint() {
        return access.endpoint(port);
    }

    /** Returns the invocation in which a command trusts this master and has its token. */
    public Invocation invocation() {
        return access.invocation();
    }

    public ProcessFigures figures() {
        return new ProcessFigures(process.pid());
    }

    @Override
    public void close() throws IOException {
        cleanup.close();
    }

    private void remove() throws IOException {
        process.destroy();
        try {
            if (!process.waitFor(START_MAX.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (temporary) {
            DiskFiles.deleteTree(folder);
        }
    }
}
