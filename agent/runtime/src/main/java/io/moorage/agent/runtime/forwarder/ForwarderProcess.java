package io.moorage.agent.runtime.forwarder;

import com.sun.jna.Native;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** The agent's handle on its forwarder, which an earlier run may have started. Blocks; used by one thread. */
public final class ForwarderProcess {
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    /** A JVM starts slowly on a host that is booting or overloaded, and a second attempt would be no faster. */
    private static final Duration START_DEADLINE = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(10);
    private static final int CAP_NET_ADMIN = 12;
    private static final int CAP_SYS_ADMIN = 21;

    /** The heap holds the buffers of the most connections that {@link Forwarder} allows, and grows only with them. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xms8m",
            "-Xmx256m",
            "-Xmn4m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=16m",
            "-XX:-UsePerfData",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0", // relocating the class archive would copy all of it into private memory
            "-Djna.platform.library.path=", // JNA would run ldconfig, but only the C library is used
            "-XX:+ExitOnOutOfMemoryError",
            "-Djdk.virtualThreadScheduler.parallelism=4",
            "--enable-native-access=ALL-UNNAMED",
            "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED");

    private final ForwarderDirectory directory;

    public ForwarderProcess(ForwarderDirectory directory) {
        this.directory = directory;
    }

    /** Returns what this process or its host lacks to run a forwarder. */
    public static Optional<String> missingRequirement() {
        var kernel = System.getProperty("os.version").split("\\D+", -1);
        if (!Bpf.SYSCALL.containsKey(System.getProperty("os.arch"))
                || Integer.parseInt(kernel[0]) * 1000 + Integer.parseInt(kernel[1]) < 5009) {
            return Optional.of("Linux 5.9 or newer on x86-64 or ARM64");
        }
        return privileged() ? Optional.empty() : Optional.of("root, with CAP_SYS_ADMIN and CAP_NET_ADMIN");
    }

    private static boolean privileged() {
        long needed = 1L << CAP_NET_ADMIN | 1L << CAP_SYS_ADMIN;
        try {
            return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith("CapEff:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(line.split("\\s+", -1)[1], 16) & needed) == needed);
        } catch (IOException noProc) {
            return false;
        }
    }

    /** Returns the forwarder's process, if it is running. */
    public Optional<ProcessHandle> running() {
        try {
            var pid = Files.readString(directory.pidFile()).strip();
            // The PID may have been reused.
            return Files.isSameFile(Path.of("/proc", pid, "cwd"), directory.path())
                    ? ProcessHandle.of(Long.parseLong(pid))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException notRunning) {
            return Optional.empty();
        }
    }

    /** Returns once the forwarder serves the table. Starts the forwarder if necessary. */
    public void serve(ForwardingTable table) throws IOException {
        ForwarderDirectory.replace(directory.table(), table.format());
        if (running().isPresent()) {
            try {
                reload();
                return;
            } catch (IOException hungOrIncompatible) {
                kill();
            }
        }
        start();
    }

    /** Starts the forwarder with its last table, unless it is running or was stopped. */
    public void revive() throws IOException {
        if (running().isEmpty() && Files.exists(directory.table())) {
            start();
        }
    }

    /** Returns the instances with a request in progress. Any thread may call it. */
    public List<ForwardingTable.Endpoint> busy() {
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(directory.busySocket()))) {
            return new String(Channels.newInputStream(socket).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(ForwardingTable.Endpoint::parse)
                    .toList();
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException notRunning) {
            return List.of();
        }
    }

    /** Waits for the next counts of connections, until the thread is interrupted. One thread of its own may call it. */
    public List<ConnectionCount> awaitCounts() throws IOException {
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(directory.countsSocket()))) {
            return ConnectionCount.parse(
                    new String(Channels.newInputStream(socket).readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Returns whether the running forwarder supports {@link #awaitUsed}. A socket older than its PID file is an earlier one's. */
    public boolean reportsUse() {
        try {
            return Files.getLastModifiedTime(directory.usedSocket())
                            .compareTo(Files.getLastModifiedTime(directory.pidFile()))
                    >= 0;
        } catch (IOException absent) {
            return false;
        }
    }

    /** Waits for the next report of the virtual addresses in use, likewise. */
    public Set<String> awaitUsed() throws IOException {
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(directory.usedSocket()))) {
            return new String(Channels.newInputStream(socket).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty())
                    .collect(Collectors.toSet());
        }
    }

    /** Stops the forwarder, which cuts its connections. */
    public void stop() throws IOException {
        Files.deleteIfExists(directory.table());
        kill();
    }

    private void kill() {
        running().ifPresent(ProcessHandle::destroyForcibly);
        long until = System.nanoTime() + DEADLINE.toNanos();
        while (running().isPresent() && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private void start() throws IOException {
        Files.deleteIfExists(directory.socket());
        var builder = new ProcessBuilder(command())
                .directory(directory.path().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.log().toFile()));
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C.UTF-8");
        var process = builder.start();
        long until = System.nanoTime() + START_DEADLINE.toNanos();
        try {
            while (!listening() && !process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                if (System.nanoTime() - until > 0) {
                    process.destroyForcibly();
                    throw new IOException("the forwarder did not start in %d s".formatted(START_DEADLINE.toSeconds()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
            throw new IOException("interrupted", e);
        }
        if (!process.isAlive()) {
            var lines = Files.readAllLines(directory.log(), StandardCharsets.ISO_8859_1);
            throw new IOException("the forwarder exited: " + (lines.isEmpty() ? "no output" : lines.getLast()));
        }
    }

    private boolean listening() {
        try {
            reload();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** In its own session, the forwarder survives signals to the agent's process group and terminal. */
    private List<String> command() {
        var command = new ArrayList<>(List.of("setsid", System.getProperty("java.home") + "/bin/java"));
        command.addAll(JVM_OPTIONS);
        command.add("-Djna.tmpdir=" + directory.path());
        command.addAll(List.of("-cp", location(ForwarderMain.class) + File.pathSeparator + location(Native.class)));
        command.add(ForwarderMain.class.getName());
        return command;
    }

    private static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("Cannot find the JAR that contains " + type + ".", e);
        }
    }

    private void reload() throws IOException {
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(directory.socket()));
                var selector = Selector.open()) {
            socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            selector.select(DEADLINE.toMillis());
            var buffer = ByteBuffer.allocate(1024);
            socket.read(buffer);
            var response = StandardCharsets.UTF_8.decode(buffer.flip()).toString();
            if (!response.equals(ForwarderMain.OK)) {
                throw new IOException("the forwarder did not load its table: " + response);
            }
        }
    }
}
