package io.moorage.workload.supervisor;

import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import io.moorage.workload.task.InstanceListener;
import io.moorage.workload.task.InstanceTracker;
import io.moorage.workload.task.TaskEnd;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The stored tasks of all workloads, and the effects of their status updates. */
final class MemberTasks implements InstanceListener<MemberTask> {
    private static final BackoffPolicy BACKOFF = new BackoffPolicy(Duration.ofSeconds(1), 2, Duration.ofMinutes(1));

    private final StateTable<MemberTask> table;
    private final InstanceTracker<String, MemberTask> tracker = new InstanceTracker<>(MemberTask::workload);
    private final Map<String, Failure> failures = new HashMap<>();
    private final StateTable<Health> health;
    private final Consumer<String> changed;
    private final Consumer<String> updated;
    private BiPredicate<MemberTask, TaskEnd> failed = (task, end) -> end.cause() != TaskEnd.Cause.PREEMPTION;

    /** The latest task of a workload that terminated without being stopped. */
    record Failure(MemberTask task, String message, Backoff backoff) {}

    /** The latest result of a task's health check. A task without a check has no record. */
    record Health(boolean passes) {}

    /**
     * @param changed receives the workloads to plan again
     * @param updated receives the workloads whose tasks may have started or stopped to serve
     */
    MemberTasks(StateStore store, Consumer<String> changed, Consumer<String> updated) {
        this.changed = changed;
        this.updated = updated;
        health = store.table("moorage.health", Health.class);
        table = store.table("moorage.members", MemberTask.class);
        table.all().values().forEach(tracker::put);
    }

    void failWhen(BiPredicate<MemberTask, TaskEnd> policy) {
        failed = policy;
    }

    InstanceTracker<String, MemberTask> tracker() {
        return tracker;
    }

    boolean unreadable(TaskStatus status) {
        return table.unreadable().containsKey(status.taskId().value());
    }

    Optional<Failure> failure(String workload) {
        return Optional.ofNullable(failures.get(workload));
    }

    void put(MemberTask task) {
        table.put(task.taskId().value(), task);
        tracker.put(task);
        updated.accept(task.workload());
    }

    void setHealth(MemberTask task, boolean passes) {
        health.put(task.taskId().value(), new Health(passes));
        updated.accept(task.workload());
    }

    /** Returns whether a task runs, and passes its health check if it has one. */
    boolean serves(MemberTask task) {
        return task.state() == TaskState.TASK_RUNNING
                && health.get(task.taskId().value()).map(Health::passes).orElse(true);
    }

    void stopAll(Turn turn, String workload) {
        failures.remove(workload);
        stop(turn, workload, task -> true);
        changed.accept(workload);
    }

    void stop(Turn turn, String workload, Predicate<MemberTask> which) {
        for (var task : tracker.of(workload)) {
            if (which.test(task) && !task.stopping()) {
                turn.kill(task);
                if (task.state() == TaskState.TASK_UNREACHABLE
                        && task.namedVolumes().isEmpty()) {
                    remove(task);
                } else {
                    put(task.in(TaskState.TASK_KILLING));
                }
            }
        }
    }

    private void remove(MemberTask task) {
        table.remove(task.taskId().value());
        health.remove(task.taskId().value());
        tracker.remove(task);
        updated.accept(task.workload());
        changed.accept(task.workload());
    }

    @Override
    public void reached(Turn turn, MemberTask task, TaskStatus status) {
        status.healthy()
                .filter(any -> health.get(task.taskId().value()).isPresent())
                .ifPresent(passes -> setHealth(task, passes));
        if (!task.stopping() && task.state() != TaskState.TASK_RUNNING) {
            put(task.in(status.state()));
        }
    }

    @Override
    public void unreachable(Turn turn, MemberTask task) {
        boolean mounts = !task.namedVolumes().isEmpty();
        if (mounts && task.stopping()) {
            return; // Its successor must not start beside it when the agent returns.
        }
        if ((task.bound() || mounts) && !task.stopping()) {
            put(task.in(TaskState.TASK_UNREACHABLE));
        } else {
            turn.kill(task);
            remove(task);
        }
    }

    @Override
    public void ended(Turn turn, MemberTask task, TaskStatus status) {
        remove(task);
        if (task.stopping()) {
            return;
        }
        if (failed.test(task, TaskEnd.of(status, task.location()))) {
            var before = failure(task.workload())
                    .map(Failure::backoff)
                    .filter(backoff -> !backoff.forgotten(BACKOFF, turn.now()));
            failures.put(
                    task.workload(),
                    new Failure(
                            task.in(status.state()),
                            status.message(),
                            Backoff.afterFailure(before, BACKOFF, turn.now())));
        }
        if (task.state() != TaskState.TASK_RUNNING) {
            stop(turn, task.workload(), other -> other.launch().equals(task.launch()));
        }
    }

    @Override
    public boolean stopping(MemberTask task) {
        return task.stopping();
    }
}
