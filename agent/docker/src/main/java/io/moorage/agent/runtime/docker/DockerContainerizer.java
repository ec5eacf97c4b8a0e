package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.Event;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.agent.runtime.Turns;
import io.moorage.agent.runtime.account.ImageUsers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.agent.runtime.docker.DockerContainer.Stage;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.agent.runtime.process.ExecMarker;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.StartReport;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.api.isolation.Isolator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks with an image as containers of a Docker engine. One loop owns what is known of every container and tells the listener, so events of
 * a container come in order; whatever asks the engine is done by {@link EngineWork}'s threads and comes back to the loop. Nothing is told of a
 * container but what the engine said of it: while no engine answers, nothing is.
 */
public final class DockerContainerizer implements Containerizer, ImageUsers {
    /** Each holds a connection and a thread for its output while it runs. */
    public static final int CONTAINERS_MAX = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(DockerContainerizer.class);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /** Should an event ever be lost. */
    private static final Duration COMPARE_EVERY = Duration.ofMinutes(1);

    private final DockerConfig config;
    private final DockerEngine engine;
    private final IsolatorChain isolators;
    private final EngineWork work;
    private final GroupNetworks groups;
    private final IdlePriority idle;
    private final Turns turns = new Turns("docker-containers");
    private final Map<ContainerId, DockerContainer> containers = new HashMap<>();
    private final Map<ContainerId, EngineWork.Launch> launches = new HashMap<>();
    private ContainerListener listener = event -> {};
    private volatile @Nullable EngineWatch watch;

    /** @param isolators in the order in which they are asked; none that works on processes of the host, such as cgroups: the engine has its own */
    public DockerContainerizer(DockerConfig config, List<Isolator> isolators) {
        this(config, isolators, id -> Optional.empty(), TaskNames.Source.NONE);
    }

    /** Creates a runtime that pulls with the Docker configuration of a container, if it has one. */
    public DockerContainerizer(
            DockerConfig config,
            List<Isolator> isolators,
            Function<ContainerId, Optional<Blob>> pullConfigs,
            TaskNames.Source names) {
        this(config, isolators, pullConfigs, names, InstantSource.system());
    }

    DockerContainerizer(
            DockerConfig config,
            List<Isolator> isolators,
            Function<ContainerId, Optional<Blob>> pullConfigs,
            TaskNames.Source names,
            InstantSource clock) {
        this.config = config;
        this.engine = new DockerEngine(config.host(), config.callDeadline());
        this.isolators = new IsolatorChain(isolators);
        this.groups = new GroupNetworks(engine, config);
        this.idle = new IdlePriority(engine, config.owner());
        this.work = new EngineWork(
                engine,
                this.isolators,
                config,
                groups,
                idle,
                pullConfigs,
                new DockerNames(engine, config, names),
                clock);
    }

    @Override
    public String name() {
        return "docker";
    }

    @Override
    public void recover(List<ContainerConfig> known, ContainerListener events) {
        ExecMarker.killOrphans(known);
        turns.post(() -> {
            listener = events;
            known.forEach(each -> containers.put(each.containerId(), container(each, Stage.ADOPTING)));
            known.forEach(groups::adopt);
            known.forEach(idle::watch);
            isolators.recover(known);
            work.kept().recover(known);
            watch = new EngineWatch(
                    engine, config.owner(), event -> turns.post(() -> heard(event)), () -> turns.post(this::compare));
            turns.later(COMPARE_EVERY, this::compareAgain);
        });
    }

    public DockerDisk disk() {
        return work.disk();
    }

    public ImageAccess imageAccess() {
        return work.access();
    }

    public LeftData leftData() {
        return work.kept().left();
    }

    public StoredImages storedImages() {
        return work.stored();
    }

    public ImageCollector images() {
        return work.collector();
    }

    /** Whether the engine's event stream is broken. May be called from any thread. */
    boolean disconnected() {
        var watching = watch;
        return watching != null && watching.disconnected();
    }

    /** Returns why revocable containers cannot be idle, and the fix, as part of a sentence. May ask the engine. */
    Optional<String> idleProblem() throws EngineUnavailableException {
        return idle.problem();
    }

    private DockerContainer container(ContainerConfig container, Stage stage) {
        var name = CustomNames.reference(config.owner(), container);
        var log = new SandboxLog(engine, name, Path.of(container.sandbox()), config);
        return new DockerContainer(container, name, log, stage);
    }

    private void compareAgain() {
        compare();
        turns.later(COMPARE_EVERY, this::compareAgain);
    }

    /** Asks what the engine has, after nobody listened for a while. */
    private void compare() {
        work.list(found -> turns.post(() -> {
            var networkOwners = containers.values().stream()
                    .map(each -> each.config().networkOwner())
                    .collect(Collectors.toSet());
            found.forEach((id, name) -> {
                var container = containers.get(id);
                if (container == null ? !networkOwners.contains(id) : container.stage() == Stage.FAILED) {
                    LOG.info("Destroying orphaned container '{}'.", id.value());
                    work.destroy(name);
                }
            });
            List.copyOf(containers.values()).forEach(container -> {
                if (container.stage() == Stage.ADOPTING || container.stage() == Stage.RUNNING) {
                    look(container);
                }
            });
        }));
    }

    private void look(DockerContainer container) {
        work.look(
                container.name(),
                state -> turns.post(() -> seen(container, state)),
                () -> turns.later(LOOK_AGAIN, () -> {
                    if (container.stage() == Stage.ADOPTING || container.stage() == Stage.RUNNING) {
                        look(container);
                    }
                }));
    }

    /** The engine's word on a container that runs here, or is adopted. */
    private void seen(DockerContainer container, EngineState state) {
        if (container.stage() != Stage.ADOPTING && container.stage() != Stage.RUNNING) {
            return;
        }
        switch (state) {
            case EngineState.Running running -> {
                if (container.stage() == Stage.ADOPTING) {
                    work.adopt(container.config(), container.name(), running.pid());
                    started(container, running.pid(), running.ip(), StartReport.NONE);
                } else {
                    container.log().follow();
                    deliver(container);
                }
            }
            case EngineState.Ended ended -> end(container, ended);
            case EngineState.Created created -> neverStarted(container);
            case EngineState.Absent absent -> {
                if (container.stage() == Stage.ADOPTING && !container.log().everFollowed()) {
                    neverStarted(container);
                } else {
                    gone(container);
                }
            }
        }
    }

    private void neverStarted(DockerContainer container) {
        failed(
                container,
                "Container '%s' was not started before the agent stopped. Launch the task again."
                        .formatted(container.id().value()));
    }

    private void gone(DockerContainer container) {
        container.log().close();
        exited(
                container,
                new ExitStatus.Unknown(),
                "The container was removed from the Docker engine externally, so its exit status is unknown.");
    }

    @Override
    public void launch(ContainerConfig launched) {
        turns.post(() -> {
            var id = launched.containerId();
            if (containers.containsKey(id)) {
                return;
            }
            var container = container(launched, Stage.STARTING);
            if (containers.size() >= CONTAINERS_MAX) {
                failed(
                        container,
                        "Cannot start container '%s': the agent has reached its container limit (%d). Wait for other containers to exit."
                                .formatted(id.value(), CONTAINERS_MAX));
                return;
            }
            containers.put(id, container);
            var launch = work.start(
                    launched,
                    container.name(),
                    message -> turns.post(() -> progress(container, message)),
                    outcome -> turns.post(() -> startEnded(container, outcome)));
            launches.put(id, launch);
        });
    }

    private void progress(DockerContainer container, String message) {
        if (container.stage() == Stage.STARTING) {
            emit(new ContainerEvent.Progress(container.id(), message));
        }
    }

    private void startEnded(DockerContainer container, DockerStart.Outcome outcome) {
        var launch = launches.remove(container.id());
        if (launch == null) {
            return; // It was cancelled.
        }
        switch (outcome) {
            case DockerStart.Outcome.Cancelled cancelled -> cancelled(container, launch);
            case DockerStart.Outcome.Started started -> startedAs(container, started.state(), started.report());
            case DockerStart.Outcome.Failed failed -> failed(container, failed.sentence());
            case DockerStart.Outcome.ImageMissing missing ->
                failed(
                        container,
                        "Cannot start container '%s': the image was removed right after it was pulled. Launch the task again."
                                .formatted(container.id().value()));
        }
    }

    private void cancelled(DockerContainer container, EngineWork.Launch launch) {
        var event = launch.gate().exited(container.id());
        container.moveTo(Stage.ENDING);
        work.abandon(
                container.config(),
                container.name(),
                () -> turns.post(() -> exited(container, event.exit(), event.message())));
    }

    private void startedAs(DockerContainer container, EngineState state, StartReport report) {
        switch (state) {
            case EngineState.Running running -> started(container, running.pid(), running.ip(), report);
            case EngineState.Ended ended -> {
                started(container, 0, "", report);
                end(container, ended);
            }
            case EngineState.Created created -> neverRan(container);
            case EngineState.Absent absent -> neverRan(container);
        }
    }

    private void neverRan(DockerContainer container) {
        failed(
                container,
                "Container '%s' was removed from the Docker engine during startup. Launch the task again."
                        .formatted(container.id().value()));
    }

    private void started(DockerContainer container, long pid, String ip, StartReport report) {
        container.runsAs(pid);
        container.moveTo(Stage.RUNNING);
        container.log().follow();
        emit(new ContainerEvent.Started(container.id(), pid, ip, report));
        deliver(container);
        if (container.dead()) {
            look(container);
        }
    }

    /** An event of the engine, of this life or before it. */
    private void heard(Event event) {
        var actor = event.getActor();
        var attributes = actor == null ? null : actor.getAttributes();
        if (attributes == null) {
            return;
        }
        var container =
                ContainerLabels.containerId(attributes).map(containers::get).orElse(null);
        if (container == null) {
            return;
        }
        switch (String.valueOf(event.getAction())) {
            case "kill" -> signal(attributes.get("signal")).ifPresent(container::sent);
            case "oom" -> container.heardOfOutOfMemory();
            case "die" -> {
                container.heardOfDeath();
                if (container.stage() == Stage.RUNNING) {
                    look(container);
                }
            }
            default ->
                LOG.debug(
                        "Received event {} for container '{}'.",
                        event.getAction(),
                        container.id().value());
        }
    }

    private static Optional<Integer> signal(@Nullable String number) {
        try {
            return Optional.ofNullable(number).map(Integer::valueOf);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** It is told when its output is in the sandbox, so far as that is to be had. */
    private void end(DockerContainer container, EngineState.Ended ended) {
        container.moveTo(Stage.ENDING);
        work.finish(
                container.config(),
                container.log(),
                ended.code(),
                (limitation, hint) -> turns.post(() -> {
                    var seen = new EngineState.Ended(ended.code(), ended.outOfMemory() || container.outOfMemory());
                    var exit = seen.exit(container.wasSent(EngineWork.SIGKILL));
                    if (limitation.isPresent() && ended.code() != 0) {
                        exited(
                                container,
                                limitation.get().exit(),
                                limitation.get().sentence());
                    } else if (!container.wasSent(EngineWork.SIGKILL) && idle.evictedByKernel(container.id(), seen)) {
                        container.moveTo(Stage.EXITED);
                        emit(RevocableContainers.evictedByKernel(container.id()));
                    } else {
                        exited(container, exit, seen.sentence(exit) + (exit instanceof ExitStatus.Exited ? hint : ""));
                    }
                }));
    }

    private void exited(DockerContainer container, ExitStatus exit, String sentence) {
        container.moveTo(Stage.EXITED);
        emit(new ContainerEvent.Exited(container.id(), exit, sentence));
    }

    private void failed(DockerContainer container, String sentence) {
        container.moveTo(Stage.FAILED);
        work.destroy(container.name());
        emit(new ContainerEvent.Failed(container.id(), sentence));
    }

    @Override
    public void signal(ContainerId containerId, int signal) {
        turns.post(() -> {
            var container = containers.get(containerId);
            var launch = launches.get(containerId);
            if (container != null && launch != null && launch.cancel(signal)) {
                launches.remove(containerId);
                cancelled(container, launch);
            } else if (container != null && !container.ended()) {
                container.await(signal);
                deliver(container);
            }
        });
    }

    /** What could not be delivered waits until the engine is there again. */
    private void deliver(DockerContainer container) {
        if (container.stage() == Stage.RUNNING) {
            container.takeWaitingSignals().forEach(signal -> {
                container.sent(signal);
                work.kill(
                        container.name(),
                        container.pid(),
                        signal,
                        () -> turns.post(() -> look(container)),
                        () -> turns.post(() -> container.await(signal)));
            });
        }
    }

    @Override
    public void remove(ContainerId containerId) {
        work.forgetPull(containerId);
        turns.post(() -> {
            var container = containers.get(containerId);
            if (container == null) {
                return;
            }
            if (!container.ended()) {
                LOG.warn("Cannot remove container '{}': it has not terminated.", containerId.value());
                return;
            }
            containers.remove(containerId);
            var image = container
                    .config()
                    .task()
                    .container()
                    .map(ContainerInfo::image)
                    .orElse("");
            work.remove(containerId, container.name(), image, container.log());
        });
    }

    private void emit(ContainerEvent event) {
        if (event instanceof ContainerEvent.Exited || event instanceof ContainerEvent.Failed) {
            work.kept().release(event.containerId()); // Before a replacement can arrive.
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
        var watching = watch;
        if (watching != null) {
            watching.close();
        }
        work.close();
        containers.values().forEach(container -> container.log().close());
        engine.close();
        idle.close();
        isolators.close();
    }

    @Override
    public void grow(ContainerConfig grown, Runnable done) {
        work.grow(grown, CustomNames.reference(config.owner(), grown), done);
    }

    @Override
    public Optional<UserIds> userOf(ContainerConfig container, Consumer<String> progress)
            throws IOException, InterruptedException {
        return work.userOf(container, progress);
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        return new DockerExec(engine, CustomNames.reference(config.owner(), container), container, pid, request);
    }

    @Override
    public void signalMain(ContainerConfig container, long pid, int signal) throws IOException {
        DockerSignal.send(engine, CustomNames.reference(config.owner(), container), container, signal);
    }
}
