package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.api.task.TaskPreparation;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The lifecycle of every container, whether it runs a command task, a custom executor or a task group.
 *
 * <pre>
 * launched -> started -> stopping (grace period) -> SIGKILL, repeated -> terminated -> removed
 * </pre>
 */
final class ExecutorLifecycle {
    static final Duration SIGKILL_AGAIN = Duration.ofSeconds(10);

    /** A launch that makes progress repeats TASK_STARTING this often, so that its framework keeps waiting. */
    static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(1);

    private final AgentConfig config;
    private final Timers timers;
    private final Streams streams;
    private final Session session;
    private final ExecutorTasks connections;
    private final GroupLifecycle groups;
    private final SidecarRestarts sidecars;

    /** Why containers are being destroyed. Not journalled, so that a kill for disk usage needs no disk space. */
    private final Map<ContainerId, Termination.Violation> violations = new HashMap<>();

    private final Map<ContainerId, Reported> progressReported = new HashMap<>();

    private record Reported(Instant at, String message) {}

    ExecutorLifecycle(AgentConfig config, Timers timers, Streams streams, Session session, ExecutorTasks connections) {
        this.config = config;
        this.timers = timers;
        this.streams = streams;
        this.session = session;
        this.connections = connections;
        groups = new GroupLifecycle(config, this);
        sidecars = new SidecarRestarts(config, timers, streams, session);
    }

    SidecarRestarts sidecars() {
        return sidecars;
    }

    GroupLifecycle groups() {
        return groups;
    }

    Optional<Executor> find(Turn turn, ContainerId id) {
        var task = turn.image().containers().get(id);
        return task != null
                ? Optional.of(new CommandExecutor(task, timers, streams, session))
                : Optional.ofNullable(turn.image().executors().get(id))
                        .map(held -> new DeclaredExecutor(held, connections, session));
    }

    /** Adopts the containers of the agent's previous run, and completes what its exit interrupted. */
    void resume(Turn turn) {
        restartFutureTimes(turn);
        var running = turn.image().runningContainers();
        for (var container : running) {
            var id = container.containerId();
            find(turn, id).flatMap(Executor::killDeadline).ifPresent(at -> scheduleSigkill(turn, container, at));
        }
        turn.order(new AgentOutput.Recover(running));
        groups.resume(turn);
        sidecars.resume(turn);
        turn.image().heldExecutors().forEach(held -> followNested(turn, held.containerId()));
    }

    void on(Turn turn, ContainerEvent event) {
        var id = event.containerId();
        var executor = find(turn, id);
        switch (event) {
            case ContainerEvent.Progress progress ->
                executor.ifPresent(known -> known.progressed(turn, progress.message(), progressDue(turn, progress)));
            case ContainerEvent.Started started -> {
                var before = task(turn, id);
                executor.ifPresentOrElse(
                        known -> known.started(turn, started),
                        () -> turn.order(new AgentOutput.Signal(id, SignalNames.SIGKILL)));
                before.ifPresent(member -> groups.started(turn, member));
            }
            case ContainerEvent.Exited exited -> {
                exited.reason()
                        .ifPresent(reason ->
                                violations.putIfAbsent(id, new Termination.Violation(reason, exited.message())));
                terminated(turn, id, exited.exit(), exited.message(), true);
            }
            case ContainerEvent.Failed failed ->
                terminated(turn, id, new ExitStatus.Unknown(), failed.sentence(), false);
        }
    }

    private boolean progressDue(Turn turn, ContainerEvent.Progress progress) {
        var id = progress.containerId();
        var next = new Reported(turn.now(), progress.message());
        var last = progressReported.computeIfAbsent(id, unused -> next);
        // Users watch the steps, whose runner sets the pace of its reports.
        boolean advanced = TaskPreparation.isStepReport(next.message)
                && !next.message.equals(last.message)
                && task(turn, id).filter(task -> task.pending().isEmpty()).isPresent();
        boolean due = advanced || Duration.between(last.at, next.at).abs().compareTo(PROGRESS_INTERVAL) >= 0;
        if (due) {
            progressReported.put(id, next);
        }
        return due;
    }

    /** Corrects the journalled times after a step of the clock, so that they still hold after a restart. */
    void shift(Turn turn, Duration step) {
        liveTasks(turn).forEach(held -> held.since().ifPresent(since -> journalStart(turn, held, since.plus(step))));
        for (var container : turn.image().runningContainers()) {
            find(turn, container.containerId())
                    .ifPresent(executor ->
                            executor.killDeadline().ifPresent(at -> turn.journal(executor.stopping(at.plus(step)))));
        }
    }

    /** Counts from now for tasks that started in the future, because the clock was set back while the agent was down. */
    private void restartFutureTimes(Turn turn) {
        for (var held : liveTasks(turn)) {
            if (held.since().filter(turn.now()::isBefore).isPresent()) {
                journalStart(turn, held, turn.now());
                if (held.killDeadline().isPresent()) {
                    turn.journal(new JournalRecord.KillAsked(
                            held.frameworkId(),
                            held.taskId(),
                            turn.now().plus(ExecutorTimeouts.atMost(held.gracePeriod(config), ExecutorTimeouts.MAX))));
                }
            }
        }
    }

    private static List<HeldTask> liveTasks(Turn turn) {
        return turn.image().heldTasks().filter(HeldTask::live).toList();
    }

    private static void journalStart(Turn turn, HeldTask held, Instant at) {
        held.pid()
                .ifPresent(pid -> turn.journal(new JournalRecord.ContainerStarted(
                        held.frameworkId(), held.taskId(), pid, held.ip(), Optional.of(at))));
    }

    /** Asks an executor to exit within {@code gracePeriod}, or its default. Asking again can only shorten the time. */
    void stop(Turn turn, ContainerId id, Optional<Duration> gracePeriod) {
        var task = turn.image().containers().get(id);
        if (task == null || !groups.stopOthersFirst(turn, task, gracePeriod)) {
            stopNow(turn, id, gracePeriod);
        }
    }

    /** Like {@link #stop}, but regardless of the order within a task group. */
    void stopNow(Turn turn, ContainerId id, Optional<Duration> gracePeriod) {
        find(turn, id).ifPresent(executor -> {
            boolean first = executor.killDeadline().isEmpty();
            if (first || gracePeriod.isPresent()) {
                killBy(turn, executor, deadline(turn.now(), gracePeriod.orElseGet(() -> executor.gracePeriod(config))));
            }
            if (first) {
                executor.requestStop(turn);
                followNested(turn, id);
            }
        });
    }

    /** Sets the time of SIGKILL, unless an earlier one is set. */
    void killBy(Turn turn, Executor executor, Instant deadline) {
        if (executor.killDeadline().map(deadline::isBefore).orElse(true)) {
            turn.journal(executor.stopping(deadline));
            scheduleSigkill(turn, executor.container(), deadline);
        }
    }

    static Instant deadline(Instant from, Duration gracePeriod) {
        return gracePeriod.isNegative() ? from : from.plus(ExecutorTimeouts.atMost(gracePeriod, ExecutorTimeouts.MAX));
    }

    private static Optional<HeldTask> task(Turn turn, ContainerId id) {
        return Optional.ofNullable(turn.image().containers().get(id));
    }

    private void scheduleSigkill(Turn turn, ContainerConfig container, Instant deadline) {
        timers.setNoLaterThan(new Timers.Sigkill(container.containerId()), deadline);
        var warning = deadline.minus(SigtermScope.WARNING);
        if (SigtermScope.sessionOnly(container) && warning.isAfter(turn.now())) {
            timers.setNoLaterThan(new Timers.Warning(container.containerId()), warning);
        }
    }

    /** Kills a container after {@code delay}, without asking it to exit. Its tasks fail with the violation. */
    void destroy(Turn turn, ContainerId id, Termination.Violation violation, Duration delay) {
        if (!turn.image().runs(id)) {
            return;
        }
        violations.putIfAbsent(id, violation);
        if (delay.isZero()) {
            sigkill(turn, id);
        } else {
            timers.setNoLaterThan(new Timers.Sigkill(id), turn.now().plus(delay));
        }
    }

    boolean isDestroying(ContainerId id) {
        return violations.containsKey(id);
    }

    /** Sends SIGKILL now, and again until the container has terminated. */
    void sigkill(Turn turn, ContainerId id) {
        boolean waiting = task(turn, id)
                .filter(held -> TaskGroups.isWaiting(turn.image(), held))
                .isPresent();
        if (task(turn, id).filter(HeldTask::backingOff).isPresent()) {
            timers.set(new Timers.Restart(id), turn.now());
        } else if (!waiting && find(turn, id).filter(Executor::hasProcess).isPresent()) {
            turn.order(new AgentOutput.Signal(id, SignalNames.SIGKILL));
            timers.set(new Timers.Sigkill(id), turn.now().plus(SIGKILL_AGAIN));
        }
    }

    private void terminated(Turn turn, ContainerId id, ExitStatus exit, String message, boolean started) {
        var task = turn.image().containers().get(id);
        var termination = new Termination(exit, message, started, Optional.ofNullable(violations.remove(id)));
        timers.cancel(new Timers.Sigkill(id));
        timers.cancel(new Timers.Warning(id));
        progressReported.remove(id);
        if (task != null && sidecars.backOff(turn, task, termination)) {
            return;
        }
        find(turn, id).ifPresent(executor -> executor.terminated(turn, termination));
        if (task == null) {
            turn.order(new AgentOutput.Remove(id));
        } else {
            groups.terminated(
                    turn,
                    task,
                    turn.image().task(task.key()).map(held -> held.pending().getLast()));
            task.executorKey()
                    .flatMap(turn.image()::executor)
                    .ifPresent(parent -> followNested(turn, parent.containerId()));
        }
    }

    /** An executor without a process passes a stop on to its nested containers, and exits with the last of them. */
    private void followNested(Turn turn, ContainerId id) {
        find(turn, id).filter(executor -> !executor.hasProcess()).ifPresent(parent -> {
            var members = parent.tasks(turn);
            if (members.isEmpty()) {
                terminated(turn, id, new ExitStatus.Exited(0), "", true);
            } else if (parent.killDeadline().isPresent()) {
                members.forEach(member -> stop(turn, member.containerId(), Optional.empty()));
            }
        });
    }
}
