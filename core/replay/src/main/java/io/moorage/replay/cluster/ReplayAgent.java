package io.moorage.replay.cluster;

import io.moorage.agent.engine.EstimateReports;
import io.moorage.agent.engine.LendingPause;
import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.DrainConfig;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Value;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.engine.command.Command;
import io.moorage.link.Capabilities;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.replay.cluster.SimulatedHost.Container;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** A simulated agent, whose tasks start and exit without delay. It can run a real estimator and QoS controller. */
public final class ReplayAgent {
    /** Coarser than a real agent's one second, so that a week takes seconds. */
    public static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(60);

    private final ReplayCluster cluster;
    private final ReplayClock clock;
    private final Duration sampleInterval;
    private final long session;
    private final AgentInfo info;
    private final Function<TaskInfo, TaskProgram> programs;
    private final SimulatedHost host;
    private Optional<AgentId> id = Optional.empty();
    private Runnable onSample = () -> {};
    private long nextId;
    private boolean stopped;

    ReplayAgent(
            ReplayCluster cluster,
            int number,
            Resources resources,
            Map<String, String> attributes,
            Function<TaskInfo, TaskProgram> programs) {
        this.cluster = cluster;
        this.programs = programs;
        clock = cluster.clock();
        sampleInterval = cluster.sampleInterval();
        session = number + 1L;
        host = new SimulatedHost(resources.scalars());
        var values = new TreeMap<String, Value>();
        attributes.forEach((name, text) -> values.put(name, new Value.Text(text)));
        values.remove("hostname");
        info = new AgentInfo(
                attributes.getOrDefault("hostname", "host" + number),
                "10.0.0.1",
                5051,
                resources,
                values,
                "replay",
                Optional.empty(),
                Capabilities.AGENT);
        register();
        clock.every(sampleInterval, () -> !stopped, () -> update(onSample));
    }

    /** Switches the machine off. Its tasks count as killed. */
    void stop() {
        stopped = true;
        host.containers().forEach(container -> container.program.exited(false));
        host.containers().clear();
        id.ifPresent(known -> cluster.send(new Command.AgentLinkClosed(known, session, Duration.ZERO)));
    }

    /** Stops the agent's tasks, so that their schedulers move them, and starts no more. */
    public void drain() {
        id.ifPresentOrElse(
                known -> cluster.operate(
                        ticket -> new Command.DrainAgent(ticket, known, new DrainConfig(Optional.empty(), false))),
                () -> clock.send(this::drain));
    }

    /** Turns reclaim on. */
    public void reclaim(ResourceEstimator estimator, QosController controller) {
        reclaim(estimator::estimate, controller::evictions);
    }

    public void reclaim(
            Function<HostSample, Resources> estimator, BiFunction<HostSample, Resources, List<Eviction>> controller) {
        var reports = new EstimateReports();
        var pause = new LendingPause();
        host.sample(sampleInterval); // Discards the earlier use.
        onSample = () -> {
            var sample = host.sample(sampleInterval);
            var reclaimed = estimator.apply(sample);
            var evictions = controller.apply(sample, reclaimed);
            // As on a real agent, the estimate goes first, so that the master does not offer what the victims free.
            var estimate = new ReclaimEstimate(sample.requested(), reclaimed, Optional.empty(), List.of(), false)
                    .withPaused(pause.observe(sample, evictions));
            reports.next(estimate, clock.now())
                    .ifPresent(report ->
                            id.ifPresent(known -> cluster.send(new Command.AgentEstimated(known, session, report))));
            for (var eviction : evictions) {
                exit(
                        container -> container.id.equals(eviction.containerId()),
                        TaskState.TASK_KILLED,
                        Optional.of(StatusReason.CONTAINER_PREEMPTED));
            }
        };
    }

    void receive(ToAgent message) {
        if (stopped) {
            return;
        }
        switch (message) {
            case ToAgent.Named named -> {
                id = Optional.of(named.agentId());
                cluster.spare().add(named.agentId(), info);
                register();
            }
            case ToAgent.Refused refused -> throw new IllegalStateException(refused.sentence());
            case ToAgent.Launch launch -> update(() -> launch(launch));
            case ToAgent.Kill kill ->
                update(() -> exit(
                        container -> container.taskId.equals(kill.taskId()), TaskState.TASK_KILLED, Optional.empty()));
            case ToAgent.Drain drain
            when drain.config().isPresent() ->
                update(() -> exit(container -> true, TaskState.TASK_KILLED, Optional.of(StatusReason.AGENT_DRAINING)));
            default -> {}
        }
    }

    private void register() {
        var register = new ToMaster.Register(
                id,
                Optional.empty(),
                "boot",
                info,
                1,
                Resources.NONE,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        cluster.send(new Command.RegisterAgent(session, register, Optional.empty()));
    }

    /** Brings the host up to date, applies a change, and divides the CPUs again. */
    private void update(Runnable change) {
        host.runUntil(clock.millis());
        exit(Container::finished, TaskState.TASK_FINISHED, Optional.empty());
        change.run();
        double seconds = host.shareCpus();
        // The next sample schedules a later exit.
        if (seconds <= sampleInterval.toSeconds()) {
            clock.at(clock.millis() + (long) Math.ceil(seconds * 1000), this::exitIfFinished);
        }
    }

    private void exitIfFinished() {
        host.runUntil(clock.millis());
        if (host.containers().stream().anyMatch(Container::finished)) {
            update(() -> {});
        }
    }

    private void launch(ToAgent.Launch launch) {
        var taskIds = launch.tasks().stream().map(TaskInfo::taskId).toList();
        cluster.send(new Command.AgentAcceptedLaunch(
                id.orElseThrow(), session, new ToMaster.LaunchAccepted(launch.frameworkId(), taskIds)));
        for (var task : launch.tasks()) {
            var container = new Container(
                    new ContainerId("c" + nextId++), launch.frameworkId(), task, programs.apply(task), clock.millis());
            host.containers().add(container);
            report(container, TaskState.TASK_RUNNING, Optional.empty());
        }
    }

    private void exit(Predicate<Container> selected, TaskState state, Optional<StatusReason> reason) {
        for (var each = host.containers().iterator(); each.hasNext(); ) {
            var container = each.next();
            if (selected.test(container)) {
                each.remove();
                container.program.exited(state == TaskState.TASK_FINISHED);
                report(container, state, reason);
            }
        }
    }

    private void report(Container container, TaskState state, Optional<StatusReason> reason) {
        var status = new TaskStatus(
                container.taskId,
                state,
                StatusSource.AGENT,
                reason,
                "",
                id,
                clock.now(),
                Optional.of(new StatusUuid(session + "-" + nextId++)),
                Optional.empty(),
                state == TaskState.TASK_FINISHED ? Optional.of(new ExitStatus.Exited(0)) : Optional.empty());
        var updates =
                new ToMaster.StatusUpdates(List.of(new ToMaster.StatusUpdate(container.frameworkId, status, state)));
        cluster.send(new Command.AgentUpdates(id.orElseThrow(), session, updates));
    }
}
