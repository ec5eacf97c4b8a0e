package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.VolumeTasks.Mounted;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.api.ExitStatus;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** The commands that run in tasks around one snapshot. Closing runs the later ones, even after a failure or an interrupt. */
final class SnapshotHooks implements AutoCloseable {
    static final Duration TIME_MAX = Duration.ofMinutes(5);

    private static final int SIGKILL = 9;
    private static final int OUTPUT_MAX = 300;

    private record Hook(Mounted task, String before, String after) {}

    private final TaskControl control;
    private final Duration limit;
    private final Deque<Hook> begun = new ArrayDeque<>();

    SnapshotHooks(TaskControl control, Duration limit) {
        this.control = control;
        this.limit = limit;
    }

    /** Volumes with the same hooks in the same task run them once. */
    void before(List<LocalCopy> copies, List<Mounted> tasks) throws IOException, InterruptedException {
        for (var copy : copies) {
            var hook = hookOf(copy, tasks).filter(found -> !begun.contains(found));
            if (hook.isPresent()) {
                begun.push(hook.get());
                run("before", hook.get().before(), hook.get().task());
            }
        }
    }

    /** Any workload of the role can replace a volume's settings, so a hook runs only in a task that declared it. */
    private static Optional<Hook> hookOf(LocalCopy copy, List<Mounted> tasks) throws IOException {
        var settings = copy.volume().settings();
        var hook = tasks.stream()
                .filter(task -> task.mountsOf(copy.binding())
                        .flatMap(mount -> mount.settings().stream())
                        .anyMatch(own -> own.before().equals(settings.before())
                                && own.after().equals(settings.after())))
                .min(Comparator.comparing(
                        task -> GroupMemberKind.of(task.config().task()) != GroupMemberKind.MAIN))
                .map(task -> new Hook(task, settings.before(), settings.after()));
        if (hook.isEmpty()
                && settings.freezeMax().isZero()
                && !settings.before().isEmpty()
                && tasks.stream().flatMap(task -> task.mountsOf(copy.binding())).anyMatch(mount -> !mount.readOnly())) {
            throw new IOException("the volume is in use and its freeze is off, but no running task declares its hooks");
        }
        return hook;
    }

    @Override
    public void close() throws IOException {
        boolean interrupted = Thread.interrupted();
        var failures = new ArrayList<IOException>();
        for (var hook : begun) {
            try {
                run("after", hook.after(), hook.task());
            } catch (IOException e) {
                failures.add(e);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private void run(String name, String command, Mounted task) throws IOException, InterruptedException {
        if (command.isEmpty()) {
            return;
        }
        var process = control.exec(
                task.config(),
                task.processes().pid(),
                new ExecRequest(List.of("/bin/sh", "-c", command), new TreeMap<>(), Optional.empty()));
        process.closeInput();
        var errors = new AtomicReference<>("");
        var exit = CompletableFuture.supplyAsync(
                () -> process.await(
                        output -> {},
                        bytes -> errors.updateAndGet(
                                earlier -> tail(earlier + new String(bytes, StandardCharsets.UTF_8)))),
                Thread.ofPlatform().daemon().name("snapshot-hook")::start);
        try {
            var status = exit.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            if (!status.equals(new ExitStatus.Exited(0))) {
                throw new IOException("the '%s' hook %s. %s"
                        .formatted(
                                name,
                                status instanceof ExitStatus.Exited exited
                                        ? "exited with status " + exited.code()
                                        : "was killed",
                                errors.get())
                        .strip());
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the '%s' hook did not finish within %d s".formatted(name, limit.toSeconds()), e);
        } finally {
            if (!exit.isDone()) {
                process.signal(SIGKILL);
            }
        }
    }

    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - OUTPUT_MAX)).replaceAll("\\p{Cc}", " ");
    }
}
