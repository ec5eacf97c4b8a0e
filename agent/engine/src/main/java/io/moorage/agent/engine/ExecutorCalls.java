package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorReport;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Handles the calls of custom executors, and destroys an executor that floods the agent or reports another's task. */
final class ExecutorCalls {
    /** The limit on subscriptions, messages and updates. Updates that start or terminate a task do not count. */
    static final int CALLS_PER_SECOND_MAX = 5_000;

    static final long BYTES_PER_SECOND_MAX = 32L << 20;

    /** The time between ERROR and SIGKILL, in which the executor can log the error. */
    static final Duration ERROR_GRACE_PERIOD = Duration.ofSeconds(1);

    private record Traffic(int calls, long bytes) {
        Traffic plus(Traffic other) {
            return new Traffic(calls + other.calls, bytes + other.bytes);
        }
    }

    private final Session session;
    private final ExecutorTasks tasks;
    private final ExecutorLifecycle lifecycle;
    private final Map<ContainerId, Traffic> traffic = new HashMap<>();
    private long second;

    ExecutorCalls(Session session, ExecutorTasks tasks, ExecutorLifecycle lifecycle) {
        this.session = session;
        this.tasks = tasks;
        this.lifecycle = lifecycle;
    }

    void handle(Turn turn, ContainerId id, ExecutorCall call) {
        var executor = turn.image().executors().get(id);
        if (executor == null || lifecycle.isDestroying(id)) {
            return;
        }
        switch (call) {
            case ExecutorCall.Subscribe subscribe -> subscribe(turn, executor, subscribe);
            case ExecutorCall.Update update -> update(turn, executor, update.status());
            case ExecutorCall.Message message -> {
                if (admit(turn, executor, new Traffic(1, message.data().length())) && session.registered()) {
                    session.send(turn, new ToMaster.ExecutorMessage(executor.key(), message.data()));
                }
            }
            case ExecutorCall.Disconnected closed -> {
                if (tasks.isConnected(executor)) {
                    tasks.disconnect(executor);
                    tasks.awaitSubscription(turn, executor);
                }
            }
        }
    }

    void subscriptionTimedOut(Turn turn, ContainerId id) {
        var executor = turn.image().executors().get(id);
        if (executor == null || executor.killDeadline().isPresent()) {
            return;
        }
        long seconds = tasks.subscriptionTimeout(executor).toSeconds();
        var violation = executor.subscribed()
                ? new Termination.Violation(
                        StatusReason.EXECUTOR_REREGISTRATION_TIMEOUT,
                        "It did not reconnect within %d s.".formatted(seconds))
                : new Termination.Violation(
                        StatusReason.EXECUTOR_REGISTRATION_TIMEOUT,
                        "It did not subscribe within %d s. Check its stderr.".formatted(seconds));
        lifecycle.destroy(turn, id, violation, Duration.ZERO);
    }

    private void subscribe(Turn turn, HeldExecutor executor, ExecutorCall.Subscribe call) {
        if (!admit(turn, executor, new Traffic(1, 0))) {
            return;
        }
        if (!executor.subscribed()) {
            turn.journal(new JournalRecord.ExecutorHeld(executor.asSubscribed()));
        }
        tasks.connect(executor);
        tasks.send(turn, executor, new ExecutorEvent.Subscribed());
        call.updates().forEach(status -> handle(turn, executor.containerId(), new ExecutorCall.Update(status)));
        if (executor.killDeadline().isPresent()) {
            tasks.send(turn, executor, new ExecutorEvent.Shutdown());
        } else if (tasks.isConnected(executor)) {
            tasks.reconcile(turn, executor, Set.copyOf(call.tasks()));
        }
    }

    private void update(Turn turn, HeldExecutor executor, TaskStatus status) {
        var task =
                turn.image().task(executor.key().frameworkId(), status.taskId()).filter(HeldTask::live);
        if (task.isPresent() && !task.get().executorKey().equals(Optional.of(executor.key()))) {
            reject(
                    turn,
                    executor,
                    StatusReason.EXECUTOR_TERMINATED,
                    "It reported task '%s', which it does not run."
                            .formatted(status.taskId().value()));
            return;
        }
        boolean advances = task.filter(held -> status.state().terminal()
                        || held.state() == TaskState.TASK_STAGING
                        || (held.state() == TaskState.TASK_STARTING && status.state() == TaskState.TASK_RUNNING))
                .isPresent();
        if (advances
                || admit(
                        turn,
                        executor,
                        new Traffic(
                                1,
                                status.executor().map(ExecutorReport::sizeBytes).orElse(0L)))) {
            task.ifPresent(held -> tasks.update(turn, held, status));
            // An unknown task has usually terminated already, and the executor missed the acknowledgement.
            tasks.send(
                    turn,
                    executor,
                    new ExecutorEvent.Acknowledged(
                            status.taskId(), status.uuid().orElseThrow()));
        }
    }

    private boolean admit(Turn turn, HeldExecutor executor, Traffic more) {
        if (second != turn.now().getEpochSecond()) {
            second = turn.now().getEpochSecond();
            traffic.clear();
        }
        var total = traffic.merge(executor.containerId(), more, Traffic::plus);
        if (total.calls() <= CALLS_PER_SECOND_MAX && total.bytes() <= BYTES_PER_SECOND_MAX) {
            return true;
        }
        reject(
                turn,
                executor,
                StatusReason.CONTAINER_LIMITATION,
                "It sent more than %d calls or %d MiB in one second."
                        .formatted(CALLS_PER_SECOND_MAX, BYTES_PER_SECOND_MAX >> 20));
        return false;
    }

    private void reject(Turn turn, HeldExecutor executor, StatusReason reason, String message) {
        tasks.send(turn, executor, new ExecutorEvent.Rejected("The agent is killing this executor. " + message));
        tasks.disconnect(executor);
        lifecycle.destroy(turn, executor.containerId(), new Termination.Violation(reason, message), ERROR_GRACE_PERIOD);
    }
}
