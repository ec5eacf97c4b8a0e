package io.moorage.agent.runtime.launch;

import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** One step's run for one container. Thread-safe. */
public final class StepContext {
    final LaunchStep step;

    /** Completes when {@link LaunchStep#prepare} has returned or thrown. */
    final CompletableFuture<LaunchStep.Change> result = new CompletableFuture<>();

    private final ContainerLaunch launch;
    private final ContainerConfig config;
    private volatile Supplier<String> progress = () -> "Running.";

    StepContext(LaunchStep step, ContainerLaunch launch, ContainerConfig config) {
        this.step = step;
        this.launch = launch;
        this.config = config;
    }

    /** Returns the container with the changes of the earlier stages. */
    public ContainerConfig config() {
        return config;
    }

    public ContainerId id() {
        return config.containerId();
    }

    public LaunchPipeline pipeline() {
        return launch.pipeline;
    }

    /** Returns whether a runtime has received the container. */
    public boolean wasLaunched() {
        return launch.handedOver;
    }

    /** Sets the source of the sentence that tells what the step waits for. */
    public void progress(Supplier<String> source) {
        progress = source;
    }

    String progress() {
        return progress.get();
    }

    /** Records the lines that the step wrote to the task's stderr, so that the cause of a failure can follow them. */
    public void noteOutput(String lines) {
        launch.notes = lines;
    }

    /** Lets a signal interrupt the current call of {@link LaunchStep#ended}, after which the task counts as killed. */
    public void interruptOnKill() {
        launch.interruptOnKill();
    }

    /** Sends SIGKILL in the background. */
    public void kill() {
        Thread.startVirtualThread(() -> pipeline().signal(id(), LaunchPipeline.SIGKILL));
    }

    /** Runs work between two calls of the steps, unless the container is busy. */
    public void whenIdle(Runnable work) {
        launch.queue.addIfIdle(work);
    }

    /** Runs work that reads from Docker or from a process, which would hold a carrier of virtual threads. An interrupt reaches it. */
    public static <T> T onPlatformThread(Callable<T> work) throws InterruptedException {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("launch-io").start(task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            task.cancel(true);
        }
    }

    void prepare() {
        try {
            result.complete(step.prepare(this));
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }
}
