package io.moorage.plugin.podman;

import io.moorage.api.ExitStatus;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A command in a container. Podman can neither signal it nor kill what it leaves, so a variable marks its processes. */
final class PodmanExec implements ExecProcess {
    private static final System.Logger LOG = System.getLogger(PodmanExec.class.getName());
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration START_MAX = Duration.ofSeconds(30);
    private static final int CHUNK_BYTES = 64 << 10;
    private static final Duration RESIZE_MAX = Duration.ofSeconds(10);

    private final String id = UUID.randomUUID().toString();
    private final String marker = "MOORAGE_EXEC_ID=" + id;
    private final Path variables;
    private final boolean terminal;
    private final Process client;
    private volatile Optional<ProcessHandle> command = Optional.empty();
    private volatile int sentSignal;

    PodmanExec(Podman podman, String container, ExecRequest request) throws IOException {
        terminal = request.terminal().isPresent();
        variables = podman.directoryOf(container).resolve("exec-" + id);
        var arguments = new ArrayList<>(List.of(
                "exec",
                "--interactive",
                "--detach-keys=",
                "--tty=" + terminal,
                "--env-file=" + variables,
                "--env=" + marker));
        RunOptions.writeVariables(request.environment(), variables)
                .forEach((name, value) -> arguments.add("--env=" + name + "=" + value));
        arguments.add(container);
        arguments.addAll(request.argv());
        client = podman.builder(arguments)
                .directory(podman.directoryOf(container).toFile())
                .start();
        request.terminal().ifPresent(this::resize);
    }

    private Stream<ProcessHandle> marked() {
        return ProcessHandle.allProcesses().filter(this::isMarked);
    }

    private boolean isMarked(ProcessHandle process) {
        return ContainerSignals.read(process, "environ").contains(marker);
    }

    /** Waits until the command runs. Its parent is conmon, outside the container. */
    private Optional<ProcessHandle> command() {
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (command.isEmpty() && client.isAlive() && System.nanoTime() - deadline < 0) {
            command = marked().filter(process -> process.parent()
                            .filter(parent ->
                                    ContainerSignals.read(parent, "comm").startsWith("conmon"))
                            .isPresent())
                    .findFirst();
            LockSupport.parkNanos(command.isEmpty() ? POLL.toNanos() : 0);
        }
        return command.filter(ProcessHandle::isAlive);
    }

    @Override
    public long pid() {
        return command().map(ProcessHandle::pid).orElse(0L);
    }

    @Override
    public ExitStatus await(Consumer<byte[]> stdout, Consumer<byte[]> stderr) {
        var errors = CompletableFuture.runAsync(
                () -> copy(client.getErrorStream(), terminal ? stdout : stderr),
                Thread.ofPlatform().daemon().name("podman-exec")::start);
        try {
            copy(client.getInputStream(), stdout);
            errors.join();
            int code = client.onExit().join().exitValue();
            return sentSignal != 0 && code == 128 + sentSignal
                    ? new ExitStatus.Signalled(sentSignal)
                    : new ExitStatus.Exited(code);
        } finally {
            marked().forEach(ProcessHandle::destroyForcibly);
            client.destroy();
            quietly(() -> Files.deleteIfExists(variables));
        }
    }

    private static void copy(InputStream from, Consumer<byte[]> to) {
        var buffer = new byte[CHUNK_BYTES];
        quietly(() -> {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.accept(Arrays.copyOf(buffer, count));
            }
        });
    }

    @Override
    public void write(byte[] bytes) {
        quietly(() -> {
            client.getOutputStream().write(bytes);
            client.getOutputStream().flush();
        });
    }

    @Override
    public void closeInput() {
        quietly(client.getOutputStream()::close);
    }

    /** Podman would take the size from a terminal of its own, so it is set from the host. */
    @Override
    public void resize(TerminalSize size) {
        if (terminal) {
            command()
                    .ifPresent(process -> quietly(() -> Podman.output(
                            new ProcessBuilder(
                                            "stty",
                                            "--file=/proc/%d/fd/0".formatted(process.pid()),
                                            "rows",
                                            String.valueOf(size.rows()),
                                            "columns",
                                            String.valueOf(size.columns()))
                                    .start(),
                            RESIZE_MAX)));
        }
    }

    @Override
    public void signal(int signal) {
        sentSignal = signal;
        command()
                .ifPresentOrElse(
                        process -> quietly(() -> ContainerSignals.kill(Integer.toString(signal), Stream.of(process))),
                        () -> marked().forEach(ProcessHandle::destroyForcibly));
    }

    /** Runs work that fails if the command has exited. */
    private static void quietly(Podman.Work work) {
        try {
            work.run();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, e.toString());
        }
    }
}
