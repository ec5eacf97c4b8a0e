package io.moorage.agent.runtime.launch;

import io.moorage.agent.runtime.FileTree;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The way of one container through the steps. Everything but a signal is a job of its queue. */
final class ContainerLaunch {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerLaunch.class);

    final LaunchPipeline pipeline;
    final Containerizer runtime;
    final ContainerListener listener;
    final SerialQueue queue = new SerialQueue();

    /** Completes when no step prepares the container any more, or those that do have been abandoned. */
    final CompletableFuture<Boolean> prepared = new CompletableFuture<>();

    volatile String notes = "";

    private final ContainerConfig config;
    private final List<List<LaunchStep>> stages;
    private final List<LaunchStep> steps;
    private final List<StepContext> begun = new CopyOnWriteArrayList<>();

    /** The signal that stopped the preparation. */
    private final CompletableFuture<Integer> killed = new CompletableFuture<>();

    private final AtomicReference<@Nullable Thread> interruptible = new AtomicReference<>();
    private volatile int lastSignal = LaunchPipeline.SIGKILL;
    private volatile boolean ended;

    /** Set under the pipeline's lock. */
    volatile boolean handedOver;

    private interface Call<T> {
        T on(StepContext context, T value) throws InterruptedException;
    }

    ContainerLaunch(
            LaunchPipeline pipeline,
            Containerizer runtime,
            ContainerConfig config,
            List<List<LaunchStep>> stages,
            ContainerListener listener) {
        this.pipeline = pipeline;
        this.runtime = runtime;
        this.config = config;
        this.stages = stages;
        this.steps = stages.stream().flatMap(List::stream).toList();
        this.listener = listener;
    }

    ContainerId id() {
        return config.containerId();
    }

    void start() {
        if (!runIfInstant(0, () -> {})) {
            pipeline.unstarted.add(id());
        }
        post(this::prepare);
    }

    /** Removes what the agent's previous run has prepared, and starts from the first step. Follows {@link #adopt}. */
    void startAgain() {
        queue.add(
                () -> {
                    ContainerEvent interrupted = new ContainerEvent.Failed(id(), "The agent restarted.");
                    var unused = through(begun.reversed(), interrupted, this::endStep);
                    begun.clear();
                    FileTree.delete(Path.of(config.sandbox()));
                    CompletableFuture.anyOf(pipeline.resumed, killed).join();
                    prepare();
                },
                inline -> false);
    }

    private void prepare() {
        var id = config.containerId();
        try {
            var current = config;
            for (var stage : stages) {
                if (!stage.isEmpty() && !killed.isDone()) {
                    current = new StageRun(begin(stage, current), pipeline.timing)
                            .run(current, killed, message -> report(new ContainerEvent.Progress(id, message)));
                }
            }
            synchronized (pipeline) {
                if (killed.isDone()) {
                    throw new CancellationException();
                }
                if (!pipeline.unstarted.remove(id)) {
                    throw new IOException("the agent cannot record the start. Check its disk");
                }
                runtime.launch(current);
                handedOver = true;
            }
        } catch (IOException | RuntimeException e) {
            end(
                    killed.isDone()
                            ? new ContainerEvent.Exited(
                                    id,
                                    new ExitStatus.Signalled(killed.join()),
                                    "The task was killed before it started.")
                            : failure(e));
        } finally {
            prepared.complete(true);
        }
    }

    private ContainerEvent failure(Exception e) {
        var cause = e instanceof IOException || e instanceof IllegalArgumentException
                ? String.valueOf(e.getMessage())
                : e.toString();
        var message = e instanceof StepFailedException
                ? cause
                : "Cannot start container '%s': %s%s"
                        .formatted(config.containerId().value(), cause, cause.endsWith(".") ? "" : ".");
        LOG.warn("{}", message);
        return new ContainerEvent.Failed(config.containerId(), message);
    }

    private List<StepContext> begin(List<LaunchStep> stage, ContainerConfig current) {
        var contexts =
                stage.stream().map(step -> new StepContext(step, this, current)).toList();
        begun.addAll(contexts);
        return contexts;
    }

    /** Takes over a container of the agent's previous run, which may have stopped in any step. */
    List<StepContext> adopt(boolean launched) {
        var contexts = begin(steps, config);
        contexts.forEach(one -> one.result.complete(LaunchStep.Change.NONE));
        if (launched) {
            handedOver = true;
            prepared.complete(true);
        }
        return contexts;
    }

    void on(ContainerEvent event) {
        post(() -> {
            switch (event) {
                case ContainerEvent.Progress progress -> report(progress);
                case ContainerEvent.Started started ->
                    report(through(begun.reversed(), started, (one, value) -> one.step.started(one, value)));
                case ContainerEvent.Exited exited -> end(exited);
                case ContainerEvent.Failed failed -> end(failed);
            }
        });
    }

    void grow(ContainerConfig grown, Runnable done) {
        post(() -> {
            if (ended) {
                done.run();
            } else {
                var resized = through(begun, grown, (one, value) -> one.step.resize(one, value));
                pipeline.order(this, () -> runtime.grow(resized, done));
            }
        });
    }

    ExecRequest enter(ExecRequest request) throws IOException {
        if (ended || !prepared.isDone()) {
            throw new IOException("the container is not running");
        }
        var entered = request;
        for (var one : begun) {
            entered = one.step.enter(one, entered);
        }
        return entered;
    }

    /** Called under the pipeline's lock, so a container is either killed here or known to its runtime. */
    void signal(int signal) {
        lastSignal = signal;
        pipeline.unstarted.remove(id()); // A restart must not revive it.
        if (handedOver || ended) {
            runtime.signal(config.containerId(), signal);
        }
        cancel(signal);
    }

    /** Stops the steps, but not the container. */
    synchronized void cancel(int signal) {
        if (!handedOver) {
            killed.complete(signal);
        }
        Optional.ofNullable(interruptible.get()).ifPresent(Thread::interrupt);
    }

    void interruptOnKill() {
        interruptible.set(Thread.currentThread());
    }

    /** Cleans up after a container that is removed without a terminal event. */
    void remove() {
        pipeline.unstarted.remove(id());
        if (!ended) {
            cancel(LaunchPipeline.SIGKILL);
            post(() -> endSteps(new ContainerEvent.Failed(config.containerId(), "The container was removed.")));
        }
    }

    private void end(ContainerEvent event) {
        if (event instanceof ContainerEvent.Failed failed && !ended && !pipeline.closed) {
            try {
                Sandbox.recordFailure(Path.of(config.sandbox()), notes, failed.sentence());
            } catch (IOException e) {
                LOG.warn("Cannot write the launch failure to sandbox '{}': {}.", config.sandbox(), e.toString());
            }
        }
        report(endSteps(event));
    }

    private ContainerEvent endSteps(ContainerEvent event) {
        if (ended) {
            return event;
        }
        ended = true;
        return through(begun.reversed(), event, (one, value) -> {
            if (one.result.isDone()) {
                return endStep(one, value);
            }
            LOG.warn(
                    "Step '{}' of container '{}' ignores its interrupt.",
                    one.step.name(),
                    one.id().value());
            var unused = one.result.whenCompleteAsync(
                    (change, failure) -> through(List.of(one), value, this::endStep), Thread::startVirtualThread);
            return value;
        });
    }

    private ContainerEvent endStep(StepContext one, ContainerEvent event) {
        try {
            return one.step.ended(one, event);
        } catch (InterruptedException e) {
            return new ContainerEvent.Exited(
                    one.id(),
                    new ExitStatus.Signalled(lastSignal),
                    "The task was killed after its command had exited.");
        } finally {
            synchronized (this) {
                if (interruptible.getAndSet(null) != null) {
                    var unused = Thread.interrupted(); // The next step cleans up on this thread.
                }
            }
        }
    }

    /** Passes a value through steps. One that throws keeps neither the others from running nor the event from being reported. */
    private <T> T through(List<StepContext> contexts, T first, Call<T> call) {
        var value = first;
        for (var one : contexts) {
            try {
                value = pipeline.closed ? value : call.on(one, value);
            } catch (InterruptedException | RuntimeException e) {
                LOG.error(
                        "Step '{}' failed on container '{}'.",
                        one.step.name(),
                        one.id().value(),
                        e);
            }
        }
        return value;
    }

    private void report(ContainerEvent event) {
        if (!pipeline.closed) {
            listener.on(event);
        }
    }

    private void post(Runnable job) {
        queue.add(job, work -> runIfInstant(0, work));
    }

    private boolean runIfInstant(int index, Runnable work) {
        if (index < steps.size()) {
            return steps.get(index).ifInstant(() -> runIfInstant(index + 1, work));
        }
        work.run();
        return true;
    }
}
