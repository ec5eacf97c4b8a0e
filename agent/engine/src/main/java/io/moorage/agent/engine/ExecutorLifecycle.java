package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Follows each executor from its start to its exit, and enforces its deadlines. */
final class ExecutorLifecycle {
    static final Duration REGISTRATION_TIMEOUT = Duration.ofMinutes(1);
    static final Duration REREGISTRATION_TIMEOUT = Duration.ofMinutes(1);

    private final Timers timers;
    private final Session session;
    private final ExecutorTasks tasks;

    ExecutorLifecycle(Timers timers, Session session, ExecutorTasks tasks) {
        this.timers = timers;
        this.session = session;
        this.tasks = tasks;
    }

    /** Restores the deadlines after a restart, and fails tasks whose executor a damaged journal has lost. */
    void resume(Turn turn) {
        for (var executor : turn.image().heldExecutors()) {
            tasks.recover(turn, executor);
            executor.stop().ifPresent(stop -> setTimer(executor, stop.deadline()));
        }
        for (var held : turn.image()
                .heldTasks()
                .filter(HeldTask::live)
                .filter(HeldTask::hosted)
                .toList()) {
            if (held.executorKey().flatMap(turn.image()::executor).isEmpty()) {
                tasks.orphan(
                        turn,
                        held,
                        StatusReason.EXECUTOR_TERMINATED,
                        "The agent has no record of the task's executor.");
            }
        }
    }

    void on(Turn turn, HeldExecutor executor, ContainerEvent event) {
        switch (event) {
            case ContainerEvent.Progress progress -> {}
            case ContainerEvent.Started started -> {
                turn.journal(new JournalRecord.ExecutorHeld(executor.started(started.pid(), started.ip())));
                awaitSubscription(turn, executor);
            }
            case ContainerEvent.Exited exited ->
                ended(
                        turn,
                        executor,
                        exited.exit(),
                        exited.exit() instanceof ExitStatus.OutOfMemory
                                ? StatusReason.CONTAINER_LIMITATION_MEMORY
                                : StatusReason.EXECUTOR_TERMINATED,
                        describe(exited.exit()));
            case ContainerEvent.Failed failed ->
                ended(
                        turn,
                        executor,
                        new ExitStatus.Unknown(),
                        StatusReason.CONTAINER_LAUNCH_FAILED,
                        "failed to start: " + failed.sentence());
        }
    }

    void awaitSubscription(Turn turn, HeldExecutor executor) {
        if (executor.stop().isEmpty() && !tasks.isConnected(executor)) {
            setTimer(executor, turn.now().plus(executor.subscribed() ? REREGISTRATION_TIMEOUT : REGISTRATION_TIMEOUT));
        }
    }

    void timerFired(Turn turn, TaskKey key) {
        var executor = turn.image().executors().get(new ContainerId(key.taskId().value()));
        if (executor == null) {
            return;
        }
        if (executor.stop().isPresent()) {
            sigkill(turn, executor);
        } else if (!executor.subscribed()) {
            destroy(
                    turn,
                    executor,
                    StatusReason.EXECUTOR_REGISTRATION_TIMEOUT,
                    "did not subscribe within %d s. Check its stderr.".formatted(REGISTRATION_TIMEOUT.toSeconds()));
        } else if (!tasks.isConnected(executor)) {
            destroy(
                    turn,
                    executor,
                    StatusReason.EXECUTOR_REREGISTRATION_TIMEOUT,
                    "did not reconnect within %d s.".formatted(REREGISTRATION_TIMEOUT.toSeconds()));
        }
    }

    /** Kills one task. An executor that loses all tasks before it subscribes is shut down. */
    void kill(Turn turn, HeldTask held, Optional<Duration> gracePeriod) {
        var key = held.executorKey().orElseThrow();
        turn.image().executor(key).ifPresent(executor -> {
            tasks.kill(turn, executor, held, gracePeriod);
            if (!executor.subscribed() && turn.image().tasksOf(executor).isEmpty()) {
                shutdown(turn, key, Optional.empty());
            }
        });
    }

    /** Sends SHUTDOWN, and SIGKILL after the executor's grace period or {@code graceMax}, whichever is shorter. */
    void shutdown(Turn turn, ExecutorKey key, Optional<Duration> graceMax) {
        turn.image().executor(key).ifPresent(executor -> {
            var own = HeldExecutor.gracePeriod(executor.info());
            var deadline = turn.now()
                    .plus(graceMax.filter(max -> max.compareTo(own) < 0).orElse(own));
            if (executor.stop()
                    .filter(stop -> !stop.deadline().isAfter(deadline))
                    .isEmpty()) {
                turn.journal(new JournalRecord.ExecutorHeld(executor.stopping(
                        new HeldExecutor.Stop(deadline, StatusReason.EXECUTOR_TERMINATED, "was shut down."))));
                setTimer(executor, deadline);
                tasks.send(turn, executor, new ExecutorEvent.Shutdown());
            }
        });
    }

    /** Kills an executor at once. {@code cause} completes the message "Executor 'id' ..." that its tasks get. */
    void destroy(Turn turn, HeldExecutor executor, StatusReason reason, String cause) {
        turn.journal(
                new JournalRecord.ExecutorHeld(executor.stopping(new HeldExecutor.Stop(turn.now(), reason, cause))));
        tasks.disconnect(executor);
        sigkill(turn, executor);
    }

    private void sigkill(Turn turn, HeldExecutor executor) {
        if (executor.info().custom()) {
            turn.order(new AgentOutput.Signal(executor.containerId(), SignalNames.SIGKILL));
        }
        setTimer(executor, turn.now().plus(Kills.SIGKILL_AGAIN));
    }

    /** Removes a built-in executor whose last task has terminated. */
    void complete(Turn turn, HeldExecutor executor) {
        ended(turn, executor, new ExitStatus.Exited(0), StatusReason.EXECUTOR_TERMINATED, "has no tasks left.");
    }

    private void ended(Turn turn, HeldExecutor executor, ExitStatus exit, StatusReason reason, String cause) {
        var stop = executor.stop().orElseGet(() -> new HeldExecutor.Stop(turn.now(), reason, cause));
        var message = "Executor '%s' %s".formatted(executor.info().executorId().value(), stop.message());
        turn.image().tasksOf(executor).forEach(held -> tasks.orphan(turn, held, stop.reason(), message));
        tasks.disconnect(executor);
        timers.cancel(Timers.Purpose.EXECUTOR, timerKey(executor));
        turn.journal(new JournalRecord.ExecutorEnded(executor.containerId()));
        turn.note(message);
        turn.order(new AgentOutput.Remove(executor.containerId()));
        session.correct(turn, new ToMaster.ExecutorExited(executor.key(), exit));
    }

    private static String describe(ExitStatus exit) {
        return switch (exit) {
            case ExitStatus.Exited exited -> "exited with status %d.".formatted(exited.code());
            case ExitStatus.Signalled signalled ->
                "terminated with signal %s.".formatted(SignalNames.of(signalled.signal()));
            case ExitStatus.OutOfMemory killed -> "exceeded its memory limit.";
            case ExitStatus.Unknown unknown -> "terminated; its exit status is unknown.";
        };
    }

    private void setTimer(HeldExecutor executor, Instant at) {
        timers.set(Timers.Purpose.EXECUTOR, timerKey(executor), at);
    }

    private static TaskKey timerKey(HeldExecutor executor) {
        return new TaskKey(
                executor.key().frameworkId(), new TaskId(executor.containerId().value()));
    }
}
