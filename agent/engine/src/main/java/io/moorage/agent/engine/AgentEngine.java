package io.moorage.agent.engine;

import io.moorage.api.AgentInfo;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskMailbox;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.task.CutOffStop;
import io.moorage.link.EncodedSize;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The brain of an agent: inputs in, orders out. Facts are journalled before what they promise is done, so that a new engine over
 * the replayed image goes on where this one was cut off. One thread at a time; never blocks.
 */
public final class AgentEngine {
    private final AgentConfig config;
    private final Entropy entropy = new Entropy();
    private final Timers timers = new Timers();
    private final EndedTasks ended = new EndedTasks();
    private final Streams streams = new Streams(timers);
    private final Map<ContainerId, String> displaced = new HashMap<>();
    private final Session session;
    private final Conversions conversions;
    private final Launches launches;
    private final Kills kills;
    private final Evictions evictions;

    private final ExecutorTasks executorTasks;
    private final ExecutorLifecycle executors;
    private final ExecutorCalls executorCalls;
    private final Leaving leaving;
    private final Frameworks frameworks;
    private final CheckResults checks;
    private final FileChanges files;
    private final CutOffStops cutOff;
    private AgentImage image;
    private Optional<String> bootId = Optional.empty();

    /**
     * A new life.
     *
     * @param image what the journal says, replayed record by record over {@link AgentImage#EMPTY}
     */
    public AgentEngine(AgentConfig config, AgentImage image, EncodedSize size) {
        this.config = config;
        this.image = image;
        var taskList = new TaskList(size);
        session = new Session(config, taskList);
        conversions = new Conversions(config);
        executorTasks = new ExecutorTasks(config.executors(), timers, streams, session);
        executors = new ExecutorLifecycle(config, timers, streams, session, executorTasks);
        executorCalls = new ExecutorCalls(session, executorTasks, executors);
        launches = new Launches(config, taskList, streams, ended, executorTasks, executors);
        kills = new Kills(config, streams, session, executorTasks, executors);
        evictions = new Evictions(config, executors, session::info);
        leaving = new Leaving(kills, conversions);
        frameworks = new Frameworks(streams, ended, executors);
        checks = new CheckResults(streams, session, executors);
        files = new FileChanges(timers, streams, session);
        cutOff = new CutOffStops(timers, session, kills);
    }

    /**
     * Handles one input.
     *
     * @param entropy 64 random bits
     * @return what to do, strictly in order
     * @throws IllegalStateException if the first input is not {@link AgentInput.Started}
     */
    public List<AgentOutput> handle(AgentInput input, Instant now, long entropy) {
        if (bootId.isEmpty() && !(input instanceof AgentInput.Started)) {
            throw new IllegalStateException("The first input must be Started; got %s.".formatted(input));
        }
        this.entropy.add(entropy);
        var turn = new Turn(image, now, this.entropy, config.info().ip(), displaced);
        switch (input) {
            case AgentInput.Started started -> start(turn, started, entropy);
            case AgentInput.LinkOpened opened -> linkOpened(turn, opened.linkId());
            case AgentInput.LinkClosed closed -> linkClosed(closed.linkId());
            case AgentInput.FromMaster said -> fromMaster(turn, said);
            case AgentInput.FromPeer from -> cutOff.received(turn, from);
            case AgentInput.Container event -> containerEvent(turn, event.event());
            case AgentInput.ShortRun run -> {
                if (!ShortRuns.reportStart(turn, session, run.started())) {
                    containerEvent(turn, run.started());
                }
                containerEvent(turn, run.exited());
            }
            case AgentInput.HealthChanged changed -> checks.health(turn, changed);
            case AgentInput.Checked checked -> checks.checked(turn, checked);
            case AgentInput.FilesChanged changed -> files.changed(turn, changed);
            case AgentInput.DiskExceeded exceeded -> diskExceeded(turn, exceeded);
            case AgentInput.ReleaseVolume release -> kills.release(turn, release);
            case AgentInput.Evict evict -> evictions.evict(turn, evict.eviction());
            case AgentInput.Estimated estimated -> {
                evictions.reclaimOff(turn, estimated.estimate().offReason().isPresent());
                session.report(turn, estimated.estimate());
            }
            case AgentInput.FromExecutor from -> executorCalls.handle(turn, from.containerId(), from.call());
            case AgentInput.RuntimesChanged changed -> advertise(turn, info -> info.withRuntimes(changed.runtimes()));
            case AgentInput.PluginsChanged changed -> advertise(turn, info -> info.withPlugins(changed.plugins()));
            case AgentInput.ResourcesChanged changed -> resourcesChanged(turn, changed.total());
            case AgentInput.UnitsChanged changed -> advertise(turn, info -> info.withUnits(changed.units()));
            case AgentInput.Unregister() -> leaving.unregister(turn, session);
            case AgentInput.Deadline() -> deadline(turn);
            case AgentInput.ClockStepped stepped -> clockStepped(turn, stepped.step());
        }
        leaving.continueDrain(turn);
        image = turn.image();
        displaced.keySet().removeIf(id -> !image.runs(id));
        return turn.outputs();
    }

    private void containerEvent(Turn turn, ContainerEvent event) {
        evictions.on(turn, event);
        executors.on(turn, event);
        frameworks.finishAll(turn, session);
        leaving.stopAtLast(turn);
    }

    private void clockStepped(Turn turn, Duration step) {
        timers.shift(step);
        ended.shift(step);
        executors.shift(turn, step);
    }

    private void advertise(Turn turn, UnaryOperator<AgentInfo> change) {
        if (session.advertise(turn, change)) {
            streams.stop();
        }
    }

    /** When to call {@link #handle} with {@link AgentInput.Deadline}, at the latest; absent while nothing is to be repeated. */
    public Optional<Instant> nextDeadline() {
        return timers.next();
    }

    /** All that the records journalled so far say. */
    public AgentImage image() {
        return image;
    }

    /** Whether a master has this agent registered on the current link. */
    public boolean registered() {
        return session.registered();
    }

    private void start(Turn turn, AgentInput.Started started, long entropy) {
        if (bootId.isPresent()) {
            throw new IllegalStateException("Started was received more than once.");
        }
        bootId = Optional.of(started.bootId());
        session.start(entropy);
        var resources = config.info().resources();
        if (turn.image().agentVersion() == 0 || !turn.image().resources().equals(resources)) {
            turn.journal(new JournalRecord.ResourcesStated(turn.image().agentVersion() + 1, resources));
        }
        kills.stoppedOutside(turn, started.stopped());
        if (!turn.image().bootId().equals(bootId)) {
            turn.image()
                    .heldTasks()
                    .filter(HeldTask::live)
                    .toList()
                    .forEach(held -> streams.queue(turn, session, held, Statuses.gone(turn, held)));
            turn.image()
                    .heldExecutors()
                    .forEach(executor -> turn.journal(new JournalRecord.ExecutorEnded(executor.containerId())));
            // Last, so that a crash before this point repeats the rest.
            turn.journal(new JournalRecord.BootSeen(started.bootId()));
        }
        executorTasks.resume(turn);
        frameworks.finishAll(turn, session);
        executors.resume(turn);
        evictions.resume(turn);
        cutOff.resume(turn);
        leaving.resume(turn);
    }

    private void resourcesChanged(Turn turn, Resources total) {
        if (!total.equals(turn.image().resources())) {
            turn.journal(new JournalRecord.ResourcesStated(turn.image().agentVersion() + 1, total));
            reportResources(turn);
            evictions.makeRoom(turn);
        }
    }

    /** A reservation outlives a failed unit. When it is released, the master still counts that unit. */
    private void converted(Turn turn, Resources converted) {
        boolean missingUnits =
                !turn.image().resources().contains(turn.image().converted().configured());
        conversions.said(turn, session, converted);
        if (session.registered() && missingUnits) {
            reportResources(turn);
        }
    }

    private void reportResources(Turn turn) {
        if (session.advertiseResources(turn)) {
            streams.stop();
        }
    }

    private void linkOpened(Turn turn, long linkId) {
        streams.stop();
        session.open(turn, linkId);
        if (turn.image().gone()) {
            session.close(turn, Leaving.GONE);
        }
    }

    private void linkClosed(long linkId) {
        if (session.is(linkId)) {
            session.closed();
            streams.stop();
        }
    }

    private void fromMaster(Turn turn, AgentInput.FromMaster said) {
        if (!session.is(said.linkId()) || !session.admits(turn, said.epoch(), said.message())) {
            return;
        }
        switch (said.message()) {
            case ToAgent.Leading leading -> session.leading(turn, said.epoch(), leading, bootId.orElseThrow());
            case ToAgent.Named named -> session.named(turn, said.epoch(), named, bootId.orElseThrow());
            case ToAgent.Registered registered -> {
                if (session.registered(turn, registered)) {
                    conversions.keep(turn);
                    streams.sendAll(turn, session);
                    cutOff.registered(turn);
                }
            }
            case ToAgent.Refused refused -> refused(turn, refused);
            case ToAgent.Converted converted -> converted(turn, converted.converted());
            case ToAgent.Drain drain -> leaving.drain(turn, drain);
            case ToAgent.MarkedGone gone -> leaving.markedGone(turn, session, gone);
            case ToAgent.Launch launch -> {
                launches.launch(turn, session, launch);
                cutOff.launched(turn, launch);
                evictions.makeRoom(turn);
            }
            case ToAgent.ShutdownExecutor shutdown ->
                turn.image()
                        .executor(shutdown.executor())
                        .ifPresent(executor -> executors.stop(turn, executor.containerId(), Optional.empty()));
            case ToAgent.MessageExecutor message ->
                turn.image()
                        .executor(message.executor())
                        .ifPresentOrElse(
                                executor ->
                                        executorTasks.send(turn, executor, new ExecutorEvent.Message(message.data())),
                                () -> messageToTask(turn, said.linkId(), message));
            case ToAgent.Kill kill -> kills.kill(turn, kill);
            case ToAgent.SignalTask signal -> kills.signal(turn, signal);
            case ToAgent.Acknowledge acknowledge -> acknowledge(turn, acknowledge);
            case ToAgent.Acknowledgements several -> several.all().forEach(one -> acknowledge(turn, one));
            case ToAgent.RepeatUpdates repeat -> streams.sendAll(turn, session, repeat.frameworkId());
            case ToAgent.ShutdownFramework shutdown -> frameworks.shutdown(turn, session, shutdown.frameworkId());
            case ToAgent.Ping ping -> session.pinged(turn, said.epoch(), ping);
            case ToAgent.CheckedIn response -> cutOff.checkedIn(turn, response);
            case ToAgent.SecretValues values -> {}
            case ToAgent.SecretVersions versions -> {}
            case ToAgent.InputData data -> {}
            case ToAgent.ReadMetrics read -> {}
            case ToAgent.Addresses addresses -> {}
            case ToAgent.Protection protection -> {}
            case ToAgent.MeshPeers peers -> {}
            case ToAgent.RepositoryAccess access -> {}
            case ToAgent.CopyStore order -> {}
            case ToAgent.MissingParts parts -> {}
            case ToAgent.LogArchived archived -> {}
            case ToAgent.VolumeOrders orders -> {}
            case ToAgent.DeleteVolumeCopy delete -> {}
            case ToAgent.CheckWithdrawals check -> {}
            case ToAgent.OpenPort port -> {}
            case ToAgent.OpenExec exec -> {} // The daemon runs sessions; they are not journalled.
            case ToAgent.ReadFile read ->
                session.send(turn, new ToMaster.FileContent(read.requestId(), 0, -1, Blob.EMPTY, NO_FILES));
            case ToAgent.BrowseFiles browse ->
                session.send(turn, new ToMaster.FileListing(browse.requestId(), List.of(), NO_FILES));
        }
    }

    private void messageToTask(Turn turn, long linkId, ToAgent.MessageExecutor message) {
        var key = message.executor();
        var task = new TaskKey(key.frameworkId(), new TaskId(key.executorId().value()));
        CutOffStop.fromMessage(message.data())
                .ifPresentOrElse(stop -> cutOff.override(turn, task, stop), () -> serveMailbox(turn, linkId, message));
    }

    private void serveMailbox(Turn turn, long linkId, ToAgent.MessageExecutor message) {
        var key = message.executor();
        var held =
                turn.image().task(key.frameworkId(), new TaskId(key.executorId().value()));
        held.flatMap(HeldTask::container)
                .filter(container -> TaskMailbox.isRequestedBy(container.task()))
                .ifPresent(container -> TaskMailbox.Request.decode(message.data())
                        .ifPresent(request -> turn.order(new AgentOutput.ServeMailbox(
                                linkId,
                                key,
                                container.sandbox(),
                                held.orElseThrow().live(),
                                bootId.orElseThrow(),
                                request))));
    }

    /** Files are effects: the daemon answers for them before a message comes here. */
    private static final String NO_FILES = "This agent does not serve files.";

    private void refused(Turn turn, ToAgent.Refused refused) {
        turn.note(refused.sentence());
        session.close(turn, refused.sentence());
        if (refused.fatal()) {
            turn.order(new AgentOutput.Stop(refused.sentence()));
        }
    }

    private void acknowledge(Turn turn, ToAgent.Acknowledge acknowledge) {
        var key = new TaskKey(acknowledge.frameworkId(), acknowledge.taskId());
        boolean before = turn.image().task(key).isPresent();
        streams.acknowledge(turn, session, acknowledge);
        if (before && turn.image().task(key).isEmpty()) {
            ended.add(key, turn.now());
        }
    }

    private void deadline(Turn turn) {
        for (var timer = timers.take(turn.now()); timer.isPresent(); timer = timers.take(turn.now())) {
            switch (timer.orElseThrow()) {
                case Timers.Resend due -> streams.resend(turn, session, due.task());
                case Timers.Completion due -> kills.outOfTime(turn, due.task());
                case Timers.Restart due ->
                    executors
                            .sidecars()
                            .due(turn, due.container(), executors.isDestroying(due.container()))
                            .ifPresent(exit -> containerEvent(turn, exit));
                case Timers.Sigkill due -> executors.sigkill(turn, due.container());
                case Timers.Warning due -> turn.order(new AgentOutput.Signal(due.container(), SignalNames.SIGUSR2));
                case Timers.Subscription due -> executorCalls.subscriptionTimedOut(turn, due.container());
                case Timers.StaleFiles due -> files.reportStale(turn, due.container());
                case Timers.CutOffRound due -> cutOff.round(turn);
                case Timers.Shrink due -> executorTasks.resize(turn, due.container());
            }
        }
    }

    /** Kills without a grace period, during which the container would keep writing. */
    private void diskExceeded(Turn turn, AgentInput.DiskExceeded exceeded) {
        var violation = new Termination.Violation(StatusReason.CONTAINER_LIMITATION_DISK, exceeded.message());
        executors.destroy(turn, exceeded.containerId(), violation, Duration.ZERO);
    }
}
