package io.moorage.plugin.podman;

import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** One container, with the thread that starts it and waits for its exit. Thread-safe. */
final class PodmanContainer {
    private static final System.Logger LOG = System.getLogger(PodmanContainer.class.getName());
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration PULL_TIMEOUT = Duration.ofHours(1);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** How often a container without a process is inspected, before its exit code counts as lost with its conmon. */
    private static final int STALE_STATES_MAX = 50;

    /** Podman commands contend for locks, so more starts at once only use more memory. */
    private static final Semaphore STARTS = new Semaphore(4, true);

    private static final int SIGKILL = 9;

    private final Podman podman;
    private final ContainerConfig config;
    private final ContainerListener listener;
    private final String name;
    private volatile boolean watched = true;
    private volatile Optional<ProcessHandle> first = Optional.empty();
    private volatile CompletableFuture<?> finished = CompletableFuture.completedFuture(true);
    private Optional<Process> pull = Optional.empty();
    private String stopSignal = "";
    private int lastSignal;

    PodmanContainer(Podman podman, ContainerConfig config, ContainerListener listener) {
        this.podman = podman;
        this.config = config;
        this.listener = listener;
        name = podman.nameOf(config.containerId());
    }

    void launch() {
        follow(() -> {
            try {
                start(image());
            } catch (IOException | RuntimeException e) {
                report(
                        lastSignal() == 0
                                ? failed(String.valueOf(e.getMessage()))
                                : new ContainerEvent.Exited(
                                        config.containerId(),
                                        new ExitStatus.Signalled(lastSignal()),
                                        "The task was killed before it started."));
                return;
            }
            watch(true);
        });
    }

    void adopt() {
        follow(() -> watch(false));
    }

    private void follow(Runnable work) {
        finished = CompletableFuture.runAsync(work, Thread.ofPlatform().daemon().name("podman-container")::start);
    }

    /** Removes the container once its thread has ended, which could otherwise still create it. */
    void remove() {
        stopWatching();
        var unused = finished.whenComplete((nothing, error) -> podman.removeLater(name));
    }

    /** Returns the ID of the image, which is pulled if necessary. */
    private String image() throws IOException {
        var info = config.task().container().orElseThrow();
        if (!info.forcePullImage()) {
            try {
                return podman.run(List.of("image", "inspect", "--format={{.Id}}", "--", info.image()));
            } catch (IOException missing) {
                LOG.log(System.Logger.Level.DEBUG, missing.getMessage());
            }
        }
        report(new ContainerEvent.Progress(config.containerId(), "Pulling image '%s'.".formatted(info.image())));
        Process process;
        synchronized (this) {
            requireWanted();
            process = podman.builder(List.of("pull", "--quiet", RunOptions.registryName(info.image())))
                    .start();
            pull = Optional.of(process);
        }
        try {
            return Podman.output(process, PULL_TIMEOUT);
        } catch (IOException e) {
            throw new IOException("cannot pull image '%s' (%s)".formatted(info.image(), e.getMessage()), e);
        }
    }

    /** The container gets the sandbox's files as its output, so they are also written while no agent runs. */
    private void start(String image) throws IOException {
        var errors = Path.of(config.sandbox(), "stderr").toFile();
        var variables = podman.directoryOf(name).resolve("environment");
        STARTS.acquireUninterruptibly();
        try {
            requireWanted();
            var process = podman.locked(name, new RunOptions(podman, config).arguments(image, variables))
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(Redirect.appendTo(
                            Path.of(config.sandbox(), "stdout").toFile()))
                    .redirectError(Redirect.appendTo(errors))
                    .start();
            if (Podman.await(process, START_TIMEOUT) != 0) {
                throw new IOException(
                        Podman.lastLine(new String(Files.readAllBytes(errors.toPath()), StandardCharsets.UTF_8)));
            }
        } finally {
            STARTS.release();
            Files.deleteIfExists(variables);
        }
    }

    private synchronized void requireWanted() throws IOException {
        if (lastSignal != 0 || !watched) {
            throw new IOException("the launch was cancelled");
        }
    }

    private void watch(boolean launched) {
        var state = inspect();
        if (!state.started()) {
            report(failed("Podman has no record that it started"));
            return;
        }
        var process = state.running() ? ProcessHandle.of(state.pid()) : Optional.<ProcessHandle>empty();
        synchronized (this) {
            first = process;
            stopSignal = state.stopSignal();
            if (lastSignal != 0) {
                signal(lastSignal);
            }
        }
        if (launched || process.isPresent()) {
            report(new ContainerEvent.Started(config.containerId(), state.pid(), state.ip()));
        }
        while (watched && firstProcess().isPresent()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        for (int stale = 0; watched && state.running() && stale < STALE_STATES_MAX; stale++) {
            LockSupport.parkNanos(stale == 0 ? 0 : POLL.toNanos());
            state = inspect();
        }
        report(state.exited(config.containerId(), lastSignal()));
    }

    /** A Podman that fails says nothing about the container, so it is asked until it responds. */
    private ContainerState inspect() {
        while (watched) {
            try {
                return ContainerState.read(podman, name);
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot inspect container '%s': %s.".formatted(name, e.getMessage()));
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
        return ContainerState.ABSENT;
    }

    Optional<ProcessHandle> firstProcess() {
        return first.filter(ProcessHandle::isAlive);
    }

    /** A signal before the start cancels it, or follows it. */
    synchronized void signal(int signal) {
        lastSignal = lastSignal == SIGKILL ? SIGKILL : signal;
        pull.ifPresent(Process::destroyForcibly);
        firstProcess().ifPresent(process -> ContainerSignals.send(process, config, signal, stopSignal));
    }

    private synchronized int lastSignal() {
        return lastSignal;
    }

    synchronized void stopWatching() {
        watched = false;
        pull.ifPresent(Process::destroyForcibly);
    }

    private ContainerEvent failed(String cause) {
        return new ContainerEvent.Failed(
                config.containerId(),
                "Cannot start container '%s' of task '%s': %s."
                        .formatted(
                                config.containerId().value(),
                                config.task().taskId().value(),
                                cause));
    }

    private void report(ContainerEvent event) {
        if (watched) {
            listener.on(event);
        }
    }
}
