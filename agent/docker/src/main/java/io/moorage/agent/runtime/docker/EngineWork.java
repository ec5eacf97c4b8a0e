package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.agent.runtime.StartGate;
import io.moorage.agent.runtime.account.AccountFiles;
import io.moorage.agent.runtime.account.ImageUsers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.StartReport;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Limitation;
import io.moorage.api.isolation.Limits;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What blocks, on threads of its own: few starts at once, because an engine only gets slower by more; a thread for each launch that
 * waits for an image; and everything else. Outcomes are told on those threads.
 */
final class EngineWork implements AutoCloseable {
    static final int SIGKILL = 9;
    private static final int SIGTERM = 15;

    private static final Logger LOG = LoggerFactory.getLogger(EngineWork.class);
    private static final int ORDERS_MAX = 8;

    /** Another agent of the engine may remove an image between its pull and the creation of the container. */
    private static final int PULLS_MAX = 3;

    private static final Duration RETRY = Duration.ofMillis(250);
    private static final Duration OUTPUT_STALL_MAX = Duration.ofSeconds(30);
    private static final Duration CLOSING_MAX = Duration.ofSeconds(5);

    private final DockerEngine engine;
    private final IsolatorChain isolators;
    private final DockerConfig config;
    private final DockerStart starting;
    private final TaskImages taskImages;
    private final ImageAccess access;
    private final DockerDisk disk;
    private final ImageCollector collector;
    private final StoredImages stored;
    private final ContainerUser user;
    private final KeptData kept;
    /** The containers whose forced pull is done before their launch. */
    private final Set<ContainerId> pulled = ConcurrentHashMap.newKeySet();

    private final IdlePriority idle;
    private final GroupNetworks groups;
    private final ExecutorService starters;
    // On a busy host a revocable container is slow to start, which must not delay regular ones.
    private final ExecutorService idleStarters;
    private final ExecutorService pullers = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("docker-image-", 0).factory());
    private final ExecutorService orders = threads("docker-order-", ORDERS_MAX);
    // One thread, so that smaller limits never overtake larger ones.
    private final ExecutorService growers = threads("docker-grow-", 1);

    EngineWork(
            DockerEngine engine,
            IsolatorChain isolators,
            DockerConfig config,
            GroupNetworks groups,
            IdlePriority idle,
            Function<ContainerId, Optional<Blob>> pullConfigs,
            DockerNames names,
            InstantSource clock) {
        this.groups = groups;
        this.idle = idle;
        this.engine = engine;
        this.isolators = isolators;
        this.config = config;
        var images = new Images(engine, config.pullStallTimeout(), new RegistryCredentials(System.getenv()));
        access = new ImageAccess(engine, config.stateDirectory());
        disk = new DockerDisk(engine, config);
        collector = new ImageCollector(engine, disk, config.stateDirectory());
        stored = new StoredImages(engine, access.loaded(), images, collector, config.pullStallTimeout());
        taskImages = new TaskImages(engine, images, access, collector, stored, pullConfigs);
        user = new ContainerUser(engine, config);
        kept = new KeptData(engine, config, access, disk, clock);
        starting = new DockerStart(engine, isolators, config, groups, images, access, idle, user, names, kept);
        starters = threads("docker-start-", config.startsMax());
        idleStarters = threads("docker-start-idle-", config.startsMax());
    }

    DockerDisk disk() {
        return disk;
    }

    ImageAccess access() {
        return access;
    }

    ImageCollector collector() {
        return collector;
    }

    KeptData kept() {
        return kept;
    }

    StoredImages stored() {
        return stored;
    }

    private ExecutorService starters(ContainerConfig container) {
        return RevocableContainers.includes(container) ? idleStarters : starters;
    }

    private static ExecutorService threads(String name, int count) {
        return Executors.newFixedThreadPool(
                count, Thread.ofPlatform().daemon().name(name, 0).factory());
    }

    /** Ends in one outcome, unless the agent stops or the launch is cancelled. */
    Launch start(
            ContainerConfig container, String name, Consumer<String> progress, Consumer<DockerStart.Outcome> outcome) {
        var launch = new Launch(container, name, progress, outcome);
        if (container.task().container().orElseThrow().forcePullImage() && !pulled.remove(container.containerId())) {
            launch.pull(true);
        } else if (ImageTags.resolves(container)) {
            launch.pull(false);
        } else {
            submit(starters(container), launch::begin);
        }
        return launch;
    }

    /** Implements {@link ImageUsers#userOf} on the caller's thread. */
    Optional<UserIds> userOf(ContainerConfig container, Consumer<String> progress)
            throws IOException, InterruptedException {
        var requested = ContainerUser.requested(container);
        if (AccountFiles.isNumeric(requested)) {
            return AccountFiles.NONE.resolve(requested);
        }
        var id = container.containerId();
        var info = container.task().container().orElseThrow();
        long until = System.nanoTime() + config.engineDeadline().toNanos();
        for (boolean first = true; ; first = false) {
            try {
                var error = taskImages.obtain(container, info.forcePullImage(), progress);
                if (error.isPresent()) {
                    throw new IOException(error.get());
                }
                if (info.forcePullImage()) {
                    pulled.add(id);
                }
                return user.resolve(container);
            } catch (DockerException e) {
                // The image may have been removed since the pull.
                if (!first || !(e instanceof NotFoundException)) {
                    throw new IOException("Docker engine error: " + e.getMessage(), e);
                }
            } catch (EngineUnavailableException e) {
                if (System.nanoTime() - until > 0) {
                    throw new IOException(
                            "the Docker engine is not responding (%s). Start Docker".formatted(e.getMessage()), e);
                }
                if (first) {
                    progress.accept("Waiting for the Docker engine to respond.");
                }
                TimeUnit.NANOSECONDS.sleep(RETRY.toNanos());
            }
        }
    }

    /** Forgets a container that may never have been launched. */
    void forgetPull(ContainerId id) {
        pulled.remove(id);
        taskImages.forget(id);
    }

    /** One launch, first on a starter's thread, then perhaps on a puller's, then on a starter's again. */
    final class Launch {
        private final ContainerConfig container;
        private final String name;
        private final Consumer<String> progress;
        private final Consumer<DockerStart.Outcome> outcome;
        private final StartGate gate = new StartGate();
        private final AtomicInteger pulls = new AtomicInteger();
        private Future<?> pulling = CompletableFuture.completedFuture(true);

        Launch(
                ContainerConfig container,
                String name,
                Consumer<String> progress,
                Consumer<DockerStart.Outcome> outcome) {
            this.container = container;
            this.name = name;
            this.progress = progress;
            this.outcome = outcome;
        }

        StartGate gate() {
            return gate;
        }

        /** Returns whether the signal came in time to keep the command from starting. */
        synchronized boolean cancel(int signal) {
            boolean cancelled = gate.kill(signal);
            if (cancelled) {
                pulling.cancel(true);
            }
            return cancelled;
        }

        private void begin() throws InterruptedException {
            attempt(become -> {
                if (become instanceof DockerStart.Outcome.ImageMissing && pulls.incrementAndGet() <= PULLS_MAX) {
                    pull(false);
                } else {
                    outcome.accept(become);
                }
            });
        }

        private synchronized void pull(boolean forced) {
            var waiting = new FutureTask<>(
                    guarded(() -> patiently(() -> taskImages
                            .obtain(container, forced, progress)
                            .ifPresentOrElse(
                                    why -> outcome.accept(failed(why)),
                                    () -> submit(starters(container), this::begin)))),
                    true);
            pulling = waiting;
            submit(pullers, waiting::run);
        }

        private void attempt(Consumer<DockerStart.Outcome> next) throws InterruptedException {
            patiently(() -> next.accept(run()));
            if (gate.isCancelled()) {
                // The engine may have created something after the kill was reported.
                kept.release(container.containerId());
                abandon(container, name, () -> {});
            }
        }

        private DockerStart.Outcome run() throws EngineUnavailableException {
            var become = starting.start(container, name, gate);
            if (become instanceof DockerStart.Outcome.Started plain) {
                become = new DockerStart.Outcome.Started(
                        plain.state(),
                        new StartReport(
                                taskImages.digest(container.containerId(), name),
                                kept.directoriesOf(container.containerId())));
            }
            if (become instanceof DockerStart.Outcome.Started started
                    && started.state() instanceof EngineState.Running running) {
                isolators.isolate(container.containerId(), running.pid());
            }
            return become;
        }

        /** Waits for an engine that does not answer, up to a bound; for what else goes wrong it does not. */
        private void patiently(Step step) throws InterruptedException {
            long until = System.nanoTime() + config.engineDeadline().toNanos();
            boolean told = false;
            while (!gate.isCancelled()) {
                try {
                    step.take();
                    return;
                } catch (EngineUnavailableException e) {
                    if (System.nanoTime() - until > 0) {
                        outcome.accept(failed(
                                "the Docker engine is not responding (%s). Start Docker".formatted(e.getMessage())));
                        return;
                    }
                    if (!told) {
                        told = true;
                        progress.accept("Waiting for the Docker engine to respond.");
                    }
                } catch (DockerException e) {
                    outcome.accept(failed("Docker engine error: " + e.getMessage()));
                    return;
                } catch (RuntimeException e) {
                    LOG.error("Failed to start container '{}'.", name, e);
                    outcome.accept(failed(e + ". This is a bug"));
                    return;
                }
                TimeUnit.NANOSECONDS.sleep(RETRY.toNanos());
            }
        }

        private DockerStart.Outcome failed(String why) {
            return new DockerStart.Outcome.Failed("Cannot start container '%s' of task '%s': %s."
                    .formatted(
                            container.containerId().value(),
                            container.task().taskId().value(),
                            why));
        }
    }

    @FunctionalInterface
    private interface Step {
        void take() throws EngineUnavailableException, InterruptedException;
    }

    @FunctionalInterface
    private interface Order {
        void run() throws EngineUnavailableException, InterruptedException;
    }

    /** Every container of this agent that the engine has, by id with its name there. Nothing is told if it does not answer. */
    void list(Consumer<Map<ContainerId, String>> found) {
        submit(orders, () -> {
            List<Container> all = engine.call(docker -> docker.listContainersCmd()
                    .withShowAll(true)
                    .withLabelFilter(Map.of(ContainerLabels.AGENT, config.owner()))
                    .exec());
            var byId = new HashMap<ContainerId, String>();
            all.forEach(
                    each -> ContainerLabels.containerId(each.getLabels()).ifPresent(id -> byId.put(id, each.getId())));
            found.accept(byId);
        });
    }

    void look(String name, Consumer<EngineState> seen, Runnable unanswered) {
        submit(orders, () -> {
            try {
                seen.accept(EngineState.ask(engine, name));
            } catch (EngineUnavailableException | DockerException e) {
                LOG.debug("Cannot inspect container '{}': {}", name, e.getMessage());
                unanswered.run();
            }
        });
    }

    /** @param notRunning it cannot be signalled; perhaps it has ended */
    void kill(String name, long pid, int signal, Runnable notRunning, Runnable unanswered) {
        submit(orders, () -> {
            if (signal == SIGKILL) {
                idle.release(pid);
            }
            try {
                if (signal == SIGTERM && ShellTermination.signalAll(engine, name)) {
                    return;
                }
                engine.call(docker -> docker.killContainerCmd(name)
                        .withSignal(Integer.toString(signal))
                        .exec());
            } catch (EngineUnavailableException e) {
                LOG.warn("Delivery of signal {} to container '{}' is delayed: {}.", signal, name, e.getMessage());
                unanswered.run();
            } catch (DockerException e) {
                LOG.debug("Cannot signal container '{}': {}", name, e.getMessage());
                notRunning.run();
            }
        });
    }

    /**
     * It has ended: brings the rest of its output home.
     *
     * @param finished receives the limit that it hit, and a text to append to its message
     */
    void finish(
            ContainerConfig container, SandboxLog log, int code, BiConsumer<Optional<Limitation>, String> finished) {
        var id = container.containerId();
        // The group's network stays until the removal, for members that start later.
        boolean keepsNetwork = code == 0 && GroupMemberKind.of(container.task()) == GroupMemberKind.INIT;
        submit(orders, () -> {
            if (!log.finish(OUTPUT_STALL_MAX)) {
                LOG.warn("The output of container '{}' may be incomplete in its sandbox.", id.value());
            }
            // The agent knows the task's role only until it has reported the end.
            kept.earlier().keep(CustomNames.reference(config.owner(), container));
            isolators.destroy(id);
            if (!keepsNetwork) {
                groups.leave(id);
            }
            finished.accept(isolators.limitation(id), code == 0 ? "" : ImagePlatform.hint(engine, container));
        });
    }

    /** Removes what a cancelled launch has created. {@code released} runs once its host ports are free. */
    void abandon(ContainerConfig container, String name, Runnable released) {
        boolean holdsPorts = GroupNetworks.holder(config, container).isPresent();
        if (!holdsPorts) {
            released.run();
        }
        submit(orders, () -> {
            if (holdsPorts) {
                groups.leave(container.containerId());
                released.run();
            }
            starting.destroy(name);
        });
    }

    /** If the engine does not answer now, it is found when it does again. */
    void destroy(String name) {
        submit(orders, () -> starting.destroy(name));
    }

    void remove(ContainerId id, String name, String image, SandboxLog log) {
        submit(orders, () -> {
            isolators.cleanup(id);
            idle.forget(id);
            user.deleteAccount(id);
            log.forget();
            groups.leave(id);
            starting.destroy(name);
            collector.released(image);
        });
    }

    private void submit(ExecutorService threads, Order order) {
        try {
            threads.execute(guarded(order));
        } catch (RejectedExecutionException e) {
            LOG.debug("The agent is stopping; container state will be recovered when it restarts.");
        }
    }

    private static Runnable guarded(Order order) {
        return () -> {
            try {
                order.run();
            } catch (EngineUnavailableException | DockerException e) {
                LOG.info("Docker request failed: {}", e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.error("Internal error in a Docker operation. This is a bug.", e);
            }
        };
    }

    @Override
    public void close() {
        growers.shutdownNow();
        kept.close();
        var all = List.of(starters, idleStarters, pullers, orders);
        all.forEach(ExecutorService::shutdownNow);
        try {
            for (var threads : all) {
                if (!threads.awaitTermination(CLOSING_MAX.toNanos(), TimeUnit.NANOSECONDS)) {
                    LOG.warn("Timed out waiting for Docker operations to finish.");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Checks the CPU weight of a running container of the agent's previous run. */
    void adopt(ContainerConfig container, String name, long pid) {
        submit(growers, () -> {
            var limits = ContainerCreation.lowered(Limits.of(container.task()), container);
            starting.weights().adopt(name, pid, idle.restrict(container, limits));
        });
    }

    /** Raises the limits of a running container. */
    void grow(ContainerConfig container, String name, Runnable done) {
        submit(growers, () -> {
            try {
                var limits = Limits.of(container.task());
                isolators.grow(container.containerId(), limits);
                var own = idle.restrict(container, ContainerCreation.lowered(limits, container));
                var update = ContainerCreation.update(own);
                if (!engine.post("/containers/%s/update".formatted(name), update)) {
                    LOG.warn("The Docker engine rejected new limits for container '{}'.", name);
                } else if (EngineState.ask(engine, name) instanceof EngineState.Running running) {
                    starting.weights().correct(name, running.pid(), own);
                }
            } catch (EngineUnavailableException e) {
                LOG.warn("Cannot raise the limits of container '{}': {}", name, e.getMessage());
            } finally {
                done.run();
            }
        });
    }
}
