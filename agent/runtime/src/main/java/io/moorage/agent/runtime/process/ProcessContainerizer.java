package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Answer;
import io.moorage.agent.keeper.ExitStatus;
import io.moorage.agent.keeper.KeeperTask;
import io.moorage.agent.keeper.KeeperUnavailableException;
import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.agent.runtime.StartGate;
import io.moorage.agent.runtime.Turns;
import io.moorage.agent.runtime.process.ContainerEnding.FirstProcess;
import io.moorage.api.ContainerId;
import io.moorage.api.StatusReason;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Limits;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks as plain processes, children of the {@linkplain io.moorage.agent.keeper keeper}, which outlives the agent. One loop owns what is
 * known of every container and tells the listener, so events of a container come in order; whatever blocks is done by other threads and comes
 * back to the loop.
 */
public final class ProcessContainerizer implements Containerizer {
    /** The provider of a running task's secret variables. */
    public interface Secrets {
        Map<String, String> variables(ContainerConfig container) throws IOException;
    }

    /** Replaces the way in which some tasks become their user. */
    public interface UserSwitch {
        /** Returns an exec prefix that runs as root, or empty for the usual switch. */
        Optional<List<String>> prefix(ContainerConfig container, HostUser user);
    }

    public static final String NAME = "process";

    /** Of which the keeper remembers as many: running, and ended but not yet removed. */
    public static final int CONTAINERS_MAX = 4000;

    private static final Logger LOG = LoggerFactory.getLogger(ProcessContainerizer.class);
    private static final int SIGKILL = 9;
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration CLOSING_MAX = Duration.ofSeconds(5);

    private final KeeperLink link;
    private final HostUsers users;
    private final Secrets secrets;
    private final IsolatorChain isolators;
    private final StartRequests requests;
    private final ContainerStart containerStart;
    private final ContainerEnding ending;
    private final Turns turns = new Turns("process-containers");
    private final ExecutorService starters;
    private final KeeperOrders orders;
    private final GracefulStops stops;
    private final StopMarkers stopMarkers;
    private final WrapperErrors wrapperErrors;
    private final MountNamespace mountNamespace;
    private final PrivateViews views;
    private final Map<ContainerId, Container> containers = new HashMap<>();
    private ContainerListener listener = event -> {};

    /** @param isolators in the order in which they are asked; cgroups last */
    public ProcessContainerizer(ProcessConfig config, List<Isolator> isolators) {
        this(config, isolators, () -> "plugins");
    }

    /** Creates a runtime that also applies the result of {@code plugins.prepare}, inside the other isolators. */
    public ProcessContainerizer(ProcessConfig config, List<Isolator> isolators, Isolator plugins) {
        this(config, isolators, plugins, container -> Map.of());
    }

    /** Creates a runtime that also gives {@code secrets} to the commands that run in its tasks. */
    public ProcessContainerizer(ProcessConfig config, List<Isolator> isolators, Isolator plugins, Secrets secrets) {
        this.secrets = secrets;
        this.isolators = new IsolatorChain(isolators);
        this.link = new KeeperLink(
                config,
                task -> turns.runOrPost(() -> taskStarted(task)),
                task -> turns.runOrPost(() -> taskEnded(task)),
                () -> turns.post(this::reconcile));
        this.users = config.users();
        this.orders = new KeeperOrders(link);
        this.stops = new GracefulStops(this.isolators, orders);
        this.stopMarkers = new StopMarkers(config.keeperDirectory().resolve("stopping"));
        this.wrapperErrors = new WrapperErrors(config.keeperDirectory().resolve("wrapper-errors"));
        this.mountNamespace = new MountNamespace(config.keeperDirectory().resolve("mounts"));
        this.views = new PrivateViews(config, mountNamespace);
        this.requests = new StartRequests(
                new IsolatorChain(List.of(plugins)), this.isolators, config, wrapperErrors, mountNamespace, views);
        this.containerStart = new ContainerStart(link, requests);
        this.ending = new ContainerEnding(link, this.isolators);
        this.starters = Executors.newFixedThreadPool(
                config.startsMax(),
                Thread.ofPlatform().daemon().name("container-start-", 0).factory());
    }

    /**
     * Starts the keeper now instead of at the first launch. {@link #close} then stops it, unless it has running tasks.
     */
    public void startKeeperAhead() {
        link.startAhead();
    }

    public void switchUsersWith(UserSwitch other) {
        requests.switchUsersWith(other);
    }

    public PrivateViews views() {
        return views;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void recover(List<ContainerConfig> known, ContainerListener events) {
        ExecMarker.killOrphans(known);
        turns.post(() -> {
            listener = events;
            known.forEach(config -> containers.put(config.containerId(), new Container(config)));
            containers.values().stream()
                    .filter(container -> stopMarkers.contains(container.id()))
                    .forEach(Container::beginGracePeriod);
            isolators.recover(known);
            if (!known.isEmpty() || link.mayRemember() || link.startedAhead()) {
                adopt(List.copyOf(containers.values()));
            }
        });
    }

    /** Until the keeper has answered, orders for known containers wait; new ones start. */
    private void adopt(List<Container> known) {
        try {
            var tasks = tasks();
            known.forEach(container -> {
                var task = tasks.get(container.id());
                if (task == null) {
                    neverStarted(container);
                } else if (task.running()) {
                    views.adopt(container.config(), task.identity().pid());
                    started(container, task);
                    mountNamespace.started(container.id(), container.pid(), true);
                } else {
                    end(container, task);
                }
            });
            destroyUnknown(tasks);
        } catch (KeeperUnavailableException e) {
            LOG.warn("Cannot recover containers yet: {}", e.getMessage());
            turns.later(RETRY, () -> adopt(known));
        }
    }

    /** Should the keeper have lost its memory, what it started is ended before it is said never to have run. */
    private void neverStarted(Container container) {
        container.moveTo(Container.Stage.ENDING);
        endProcesses(
                container,
                FirstProcess.UNCERTAIN,
                () -> turns.post(() -> failed(
                        container,
                        "Container '%s' was not started before the agent stopped. Launch the task again."
                                .formatted(container.id().value()))));
    }

    private Map<ContainerId, KeeperTask> tasks() throws KeeperUnavailableException {
        return link.client().list().stream()
                .collect(Collectors.toMap(task -> new ContainerId(task.id().value()), Function.identity()));
    }

    private void destroyUnknown(Map<ContainerId, KeeperTask> tasks) {
        tasks.forEach((id, task) -> {
            if (!containers.containsKey(id)) {
                destroy(task);
            }
        });
    }

    /** After the keeper was out of sight: what ended meanwhile is told now. */
    private void reconcile() {
        if (containers.values().stream().noneMatch(container -> container.stage() == Container.Stage.RUNNING)) {
            return;
        }
        try {
            var tasks = tasks();
            List.copyOf(containers.values()).forEach(container -> {
                if (container.stage() == Container.Stage.RUNNING) {
                    var task = tasks.get(container.id());
                    if (task == null) {
                        end(container, new ExitStatus.Unknown());
                    } else if (!task.running()) {
                        end(container, task);
                    }
                }
            });
            destroyUnknown(tasks);
        } catch (KeeperUnavailableException e) {
            LOG.warn("Cannot reconcile container state with the keeper: {}", e.getMessage());
            turns.later(RETRY, this::reconcile);
        }
    }

    @Override
    public void launch(ContainerConfig config) {
        turns.runOrPost(() -> {
            var id = config.containerId();
            if (containers.containsKey(id)) {
                return;
            }
            var container = new Container(config);
            if (containers.size() >= CONTAINERS_MAX) {
                // Posted, so that the listener is not called from within launch.
                turns.post(() -> failed(
                        container,
                        "Cannot start container '%s': the agent has reached its container limit (%d). Wait for other containers to exit."
                                .formatted(id.value(), CONTAINERS_MAX)));
                return;
            }
            containers.put(id, container);
            starters.execute(() -> start(container));
        });
    }

    /** On a starter's thread. */
    private void start(Container container) {
        switch (startGuarded(container.config(), container.gate())) {
            case ContainerStart.Outcome.Cancelled cancelled -> {
                var unused = wrapperErrors.take(container.id());
                turns.post(() -> {
                    container.moveTo(Container.Stage.EXITED);
                    emit(container.gate().exited(container.id()));
                });
            }
            case ContainerStart.Outcome.Started started -> {
                isolators.isolate(container.id(), started.task().identity().pid());
                mountNamespace.started(container.id(), started.task().identity().pid(), false);
                turns.runOrPost(() -> startedOrEnded(container, started.task()));
            }
            case ContainerStart.Outcome.Failed failed -> turns.post(() -> startFailed(container, failed.sentence()));
        }
    }

    /** Should something of it run after all, it is ended before it is said never to have run. */
    private void startFailed(Container container, String sentence) {
        endProcesses(container, FirstProcess.UNCERTAIN, () -> {
            isolators.cleanup(container.id());
            var message = sentence + wrapperErrors.take(container.id());
            turns.post(() -> failed(container, message));
        });
    }

    private ContainerStart.Outcome startGuarded(ContainerConfig config, StartGate gate) {
        try {
            return containerStart.start(config, gate);
        } catch (RuntimeException e) {
            LOG.error("Failed to start container '{}'.", config.containerId().value(), e);
            return new ContainerStart.Outcome.Failed("Cannot start container '%s': %s. This is a bug."
                    .formatted(config.containerId().value(), e));
        }
    }

    private void startedOrEnded(Container container, KeeperTask task) {
        started(container, task);
        if (!task.running()) {
            end(container, task);
        }
    }

    private void started(Container container, KeeperTask task) {
        if (container.stage() == Container.Stage.STARTING) {
            container.firstProcess(task.identity().pid());
            container.moveTo(Container.Stage.RUNNING);
            emit(new ContainerEvent.Started(container.id(), container.pid(), ""));
            container.takeWaitingSignals().forEach(signal -> signal(container, signal));
        }
    }

    /** An order to start may reach the keeper after its container was given up, for instance when the agent's earlier life sent it last. */
    private void taskStarted(KeeperTask task) {
        var container = containers.get(new ContainerId(task.id().value()));
        if (container == null || container.stage() == Container.Stage.FAILED) {
            destroy(task);
        }
    }

    private void destroy(KeeperTask task) {
        var id = new ContainerId(task.id().value());
        LOG.info("Destroying orphaned container '{}'.", id.value());
        ending.order(new ContainerEnding.Order(
                id, "", task.identity().pid(), FirstProcess.MAY_RUN, false, () -> orders.forget(id, () -> {})));
    }

    /** The keeper's word of an end may come before its answer to the start. */
    private void taskEnded(KeeperTask task) {
        var container = containers.get(new ContainerId(task.id().value()));
        if (container == null) {
            orders.forget(new ContainerId(task.id().value()), () -> {});
        } else {
            startedOrEnded(container, task);
        }
    }

    private void end(Container container, KeeperTask task) {
        container.firstProcess(task.identity().pid());
        end(container, task.exit().orElseGet(ExitStatus.Unknown::new));
    }

    /** The first process has ended; the container has when every process of it has. */
    private void end(Container container, ExitStatus status) {
        if (container.stage() == Container.Stage.STARTING || container.stage() == Container.Stage.RUNNING) {
            container.moveTo(Container.Stage.ENDING);
            if (container.inGracePeriod()) {
                stops.awaitExit(container.config(), container.pid(), () -> turns.post(() -> finish(container, status)));
            } else {
                finish(container, status);
            }
        }
    }

    private void finish(Container container, ExitStatus status) {
        boolean marked = container.hadGracePeriod();
        endProcesses(container, FirstProcess.ENDED, () -> {
            if (marked) {
                stopMarkers.remove(container.id());
            }
            var event = exited(container.config(), status);
            turns.runOrPost(() -> {
                container.moveTo(Container.Stage.EXITED);
                emit(event);
            });
        });
    }

    /** A command that did its work in spite of a bound reached by one of its children has done it. */
    private ContainerEvent exited(ContainerConfig config, ExitStatus status) {
        var id = config.containerId();
        var errors = wrapperErrors.take(id);
        if (RevocableContainers.includes(config)
                && !status.equals(new ExitStatus.Exited(0))
                && isolators.killedForOthers(id)) {
            return RevocableContainers.evictedByKernel(id);
        }
        var reason = Optional.of(StatusReason.COMMAND_EXECUTOR_FAILED)
                .filter(failed -> !errors.isEmpty() && !status.equals(new ExitStatus.Exited(0)));
        return Optional.of(id)
                .filter(failed -> !status.equals(new ExitStatus.Exited(0)))
                .flatMap(isolators::limitation)
                .map(limitation -> new ContainerEvent.Exited(id, limitation.exit(), limitation.sentence()))
                .orElseGet(() -> new ContainerEvent.Exited(
                        id, Container.exit(status), Container.sentence(status) + errors, reason));
    }

    private void failed(Container container, String sentence) {
        container.moveTo(Container.Stage.FAILED);
        emit(new ContainerEvent.Failed(container.id(), sentence));
    }

    private void endProcesses(Container container, FirstProcess first, Runnable then) {
        ending.order(new ContainerEnding.Order(
                container.id(),
                container.config().token(),
                container.pid(),
                first,
                RevocableContainers.includes(container.config()),
                then));
    }

    @Override
    public void signal(ContainerId containerId, int signal) {
        turns.post(() -> {
            var container = containers.get(containerId);
            if (container != null) {
                signal(container, signal);
            }
        });
    }

    private void signal(Container container, int signal) {
        if (signal == SIGKILL) {
            container.markKilled();
            stops.kill(container.id());
        }
        switch (container.stage()) {
            case STARTING -> {
                if (!container.gate().kill(signal)) {
                    container.await(signal);
                }
            }
            case RUNNING -> {
                if (signal == SIGKILL) {
                    endProcesses(container, FirstProcess.MAY_RUN, () -> {});
                } else if (signal == GracefulStops.SIGTERM) {
                    terminate(container);
                } else {
                    orders.signal(container.id(), signal, () -> {});
                }
            }
            case ENDING, EXITED, FAILED ->
                LOG.debug(
                        "Container '{}' has already terminated.", container.id().value());
        }
    }

    private void terminate(Container container) {
        container.beginGracePeriod();
        if (container.inGracePeriod()) {
            stopMarkers.add(container.id());
            stops.terminate(container.config(), container.pid());
        }
    }

    @Override
    public void remove(ContainerId containerId) {
        turns.runOrPost(() -> {
            var container = containers.get(containerId);
            if (container != null && !container.ended()) {
                LOG.warn("Cannot remove container '{}': it has not terminated.", containerId.value());
                return;
            }
            containers.remove(containerId);
            orders.forget(containerId, () -> isolators.cleanup(containerId));
        });
    }

    /**
     * Ends the keeper if it keeps no process: for an agent that leaves its host. Blocks.
     *
     * @return whether no keeper runs now
     */
    public boolean endIdleKeeper() {
        // Otherwise the next keeper would still list the removed containers.
        orders.removeWaiting();
        try {
            return link.client().shutdown(false) instanceof Answer.Done<Integer>;
        } catch (KeeperUnavailableException e) {
            return true;
        }
    }

    private void emit(ContainerEvent event) {
        if (event instanceof ContainerEvent.Exited || event instanceof ContainerEvent.Failed) {
            mountNamespace.release(event.containerId());
        }
        try {
            listener.on(event);
        } catch (RuntimeException e) {
            LOG.error("The listener failed to handle {}.", event, e);
        }
    }

    /** Waits, for a bounded time, until nothing of this runtime works any more. */
    @Override
    public void close() {
        turns.close();
        starters.shutdownNow();
        stops.close();
        orders.close();
        ending.close();
        link.close();
        try {
            if (!starters.awaitTermination(CLOSING_MAX.toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.warn("Timed out waiting for a container start to finish.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        mountNamespace.close();
        isolators.close();
    }

    @Override
    public void grow(ContainerConfig grown, Runnable done) {
        turns.post(() -> {
            var container = containers.get(grown.containerId());
            if (container != null && !container.ended()) {
                isolators.grow(container.id(), Limits.of(grown.task()));
            }
            done.run();
        });
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        return new ProcessExec(container, pid, users.of(container.task()), secrets.variables(container), request);
    }

    @Override
    public void signalMain(ContainerConfig container, long pid, int signal) throws IOException {
        try {
            // Only the keeper knows that the pid has not been reused, for example while the agent was down.
            var task = tasks().get(container.containerId());
            if (task == null || !task.running()) {
                throw new IOException("the task has exited");
            }
            MainProcess.signal(container.task().command(), task.identity().pid(), signal);
        } catch (KeeperUnavailableException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
