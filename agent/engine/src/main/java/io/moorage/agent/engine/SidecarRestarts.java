package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.retry.BackoffPolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Restarts the sidecars that restart alone. The task stays in TASK_RUNNING, and each run gets a new container and sandbox.
 *
 * <pre>
 * running -> exited, or stopped as unhealthy -> backing off -> launched -> running
 * </pre>
 */
final class SidecarRestarts {
    static final BackoffPolicy BACKOFF = BackoffPolicy.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** A run of this length resets the delay. */
    static final Duration STABLE_RUN = Duration.ofMinutes(2);

    private final AgentConfig config;
    private final Timers timers;
    private final Streams streams;
    private final Session session;

    /** The causes of stops for failed health checks. After a restart of the agent, the check fails again. */
    private final Map<ContainerId, String> unhealthy = new HashMap<>();

    SidecarRestarts(AgentConfig config, Timers timers, Streams streams, Session session) {
        this.config = config;
        this.timers = timers;
        this.streams = streams;
        this.session = session;
    }

    /** A sidecar that has never started fails its group, as any member does. */
    private static boolean applies(Turn turn, HeldTask task) {
        return task.task().filter(TaskInfo::restartsAlone).isPresent()
                && task.state() == TaskState.TASK_RUNNING
                && task.killDeadline().isEmpty()
                && !turn.image().evictions().containsKey(task.containerId())
                && TaskGroups.isNeededSidecar(turn.image(), task);
    }

    /** Stops an unhealthy sidecar for its restart. Returns false, and does nothing, for any other task. */
    boolean stopUnhealthy(Turn turn, HeldTask task, String cause) {
        if (!applies(turn, task)) {
            return false;
        }
        var id = task.containerId();
        unhealthy.put(id, "Health check failed: " + cause);
        turn.order(new AgentOutput.UnwatchHealth(id));
        turn.order(new AgentOutput.Signal(id, SignalNames.SIGTERM));
        timers.setNoLaterThan(new Timers.Sigkill(id), ExecutorLifecycle.deadline(turn.now(), task.gracePeriod(config)));
        return true;
    }

    /** Schedules the restart of a terminated sidecar. Returns false if the task must terminate instead. */
    boolean backOff(Turn turn, HeldTask task, Termination termination) {
        var id = task.containerId();
        var stopCause = Optional.ofNullable(unhealthy.remove(id));
        timers.cancel(new Timers.Restart(id));
        if (termination.violation().isPresent() || !applies(turn, task)) {
            return false;
        }
        if (!task.backingOff()) {
            var cause = stopCause.orElseGet(() -> termination.started()
                    ? Statuses.exitMessage(task, termination.exit(), termination.message())
                    : termination.message());
            var delay = task.restart()
                    .filter(last ->
                            task.pid().isEmpty() || last.at().plus(STABLE_RUN).isAfter(turn.now()))
                    .map(last -> BACKOFF.after(last.delay()))
                    .orElse(BACKOFF.first());
            int count = task.restart().map(SidecarRestart::count).orElse(0) + 1;
            var waiting = task.awaiting(
                    new SidecarRestart(count, termination.exit(), Statuses.shortened(cause), delay, turn.now(), false));
            turn.journal(new JournalRecord.TaskHeld(waiting));
            streams.queue(turn, session, waiting, Statuses.backingOff(turn, waiting));
            turn.order(new AgentOutput.UnwatchHealth(id));
            turn.order(new AgentOutput.Remove(id));
        }
        schedule(turn, turn.image().task(task.key()).orElseThrow());
        return true;
    }

    /** Sets the timers of the agent's previous run again. */
    void resume(Turn turn) {
        turn.image().heldTasks().filter(HeldTask::backingOff).forEach(task -> schedule(turn, task));
    }

    private void schedule(Turn turn, HeldTask task) {
        var restart = task.restart().orElseThrow();
        var exited = restart.at().isAfter(turn.now()) ? turn.now() : restart.at();
        timers.setNoLaterThan(
                new Timers.Restart(task.containerId()),
                applies(turn, task) ? exited.plus(restart.delay()) : turn.now());
    }

    /** Launches a sidecar whose delay is over. If it must terminate instead, returns the exit to report. */
    Optional<ContainerEvent> due(Turn turn, ContainerId id, boolean destroying) {
        var task = turn.image().containers().get(id);
        if (task == null || !task.backingOff()) {
            return Optional.empty();
        }
        var restart = task.restart().orElseThrow();
        if (destroying || !applies(turn, task)) {
            return Optional.of(new ContainerEvent.Exited(id, restart.exit(), ""));
        }
        var next = ContainerConfigs.ofNextRun(turn, task.container().orElseThrow());
        turn.journal(new JournalRecord.TaskHeld(task.relaunched(next, restart.launchedAt(turn.now()))));
        turn.order(new AgentOutput.Launch(next));
        return Optional.empty();
    }
}
