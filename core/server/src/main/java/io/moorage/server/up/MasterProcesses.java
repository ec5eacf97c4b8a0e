package io.moorage.server.up;

import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.LocalMasters;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.process.Background;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs masters as child processes. One that a signal stops is restarted, so that users can try out a failover. */
final class MasterProcesses implements AutoCloseable {
    private static final Duration RESTART_DELAY = Duration.ofSeconds(5);
    private static final Duration START_MAX = Duration.ofSeconds(80);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int SIGNAL_EXIT_MIN = 128;

    private final Invocation invocation;
    private final UpFlags flags;
    private final List<MasterAddress> addresses;
    private final LocalMasters local;
    private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
    private final CompletableFuture<String> firstFailure = new CompletableFuture<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private boolean closed;

    MasterProcesses(Invocation invocation, UpFlags flags, List<MasterAddress> addresses) {
        this.invocation = invocation;
        this.flags = flags;
        this.addresses = addresses;
        this.local = new LocalMasters(flags.data());
    }

    /** Starts the masters and waits until they are ready. */
    UpMasters start() throws InterruptedException {
        stopOrphans(flags.data());
        writePluginSettings();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "stop-masters"));
        IntStream.range(0, addresses.size()).forEach(this::launch);
        long deadline = System.nanoTime()
                + START_MAX.plus(new UpFiles(flags.data()).loadAllowance()).toNanos();
        while (!addresses.stream().allMatch(this::isReady)) {
            if (firstFailure.isDone() || System.nanoTime() - deadline > 0) {
                close();
                throw FailedException.refused(
                        "The masters did not become ready.",
                        firstFailure.getNow("The start timed out."),
                        "See 'master.log' in each master's directory below '%s'.".formatted(flags.data()));
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return new UpMasters(addresses, CompletableFuture.completedFuture(null), ended, this);
    }

    /** Stops the masters that a killed {@code up} left running. */
    static void stopOrphans(Path data) throws InterruptedException {
        var local = new LocalMasters(data);
        int count = local.read().size();
        for (int index = 0; index < count; index++) {
            var directory = local.directory(index);
            try {
                var owner = isRunning(directory)
                        ? ProcessHandle.of(Long.parseLong(Files.readString(directory.resolve("master.pid"))
                                .strip()))
                        : Optional.<ProcessHandle>empty();
                if (owner.isPresent()) {
                    Down.stop(owner.get());
                }
            } catch (NoSuchFileException justStopped) {
                // There is nothing to stop.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns whether a master in another process uses the directory. It holds the lock on its pid file. */
    static boolean isRunning(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory.resolve("master.pid"), StandardOpenOption.WRITE)) {
            return channel.tryLock() == null;
        } catch (NoSuchFileException notStarted) {
            return false;
        }
    }

    /** Passes the settings in a private file, because they can be credentials and anyone can read a command line. */
    private void writePluginSettings() {
        try {
            Files.createDirectories(flags.data());
            Files.deleteIfExists(settingsFile());
            Files.createFile(
                    settingsFile(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(
                    settingsFile(),
                    ConfigFile.ofPluginSettings(
                            flags.master().config().plugins().settings()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path settingsFile() {
        return flags.data().resolve("masters.properties");
    }

    private boolean isReady(MasterAddress address) {
        try {
            return new MasterClient(address, "up")
                    .believing(new Authorities(invocation))
                    .get("/moorage/v1/ready")
                    .ok();
        } catch (FailedException starting) {
            return false;
        }
    }

    private synchronized void launch(int index) {
        if (closed) {
            return;
        }
        var arguments = new ArrayList<>(List.of(
                "master",
                "--data=" + local.directory(index),
                "--http=%s:%d"
                        .formatted(
                                flags.master().http().host(),
                                addresses.get(index).port()),
                "--masters=" + addresses.stream().map(MasterAddress::authority).collect(Collectors.joining(","))));
        arguments.addAll(flags.masterArguments());

        arguments.add("--config=" + settingsFile());
        var log = local.directory(index).resolve("master.log");
        long logStart = Background.size(log);
        var process = Background.start(invocation, arguments, log);
        processes.put(index, process);
        Thread.startVirtualThread(() -> {
            int code = process.onExit().join().exitValue();
            if (code == 0 || code > SIGNAL_EXIT_MIN) {
                CompletableFuture.delayedExecutor(RESTART_DELAY.toSeconds(), TimeUnit.SECONDS)
                        .execute(() -> launch(index));
            } else {
                failed(
                        index,
                        "Master %s exited with code %d:\n%s"
                                .formatted(addresses.get(index), code, Background.tail(log, logStart)));
            }
        });
    }

    private void failed(int index, String reason) {
        invocation.err().println("moor: " + reason);
        firstFailure.complete(reason);
        processes.remove(index);
        if (processes.isEmpty()) {
            ended.complete("All masters have exited.");
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        processes.values().forEach(Process::destroy);
        try {
            for (var process : processes.values()) {
                Down.stop(process.toHandle());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
