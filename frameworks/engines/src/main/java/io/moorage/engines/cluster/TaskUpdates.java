package io.moorage.engines.cluster;

import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.engines.cluster.ComponentHistory.Failure;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Component;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.task.InstanceListener;
import io.moorage.workload.task.TaskEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Records status updates. A component that has never been ready with its settings is not restarted indefinitely, and no
 * component is restarted on an agent where it had a setup error.
 */
record TaskUpdates(Clusters clusters) implements InstanceListener<Instance> {
    private static final int ATTEMPTS_MAX = 3;
    static final BackoffPolicy BACKOFF = new BackoffPolicy(Duration.ofSeconds(1), 2, Duration.ofMinutes(1));

    @Override
    public void reached(Turn turn, Instance task, TaskStatus status) {
        var updated = task.withStatus(status.state(), Supervisor.report(status).orElse(task.report()));
        clusters.putInstance(updated);
        if (!clusters.images().accept(updated, status)) {
            Stops.of(clusters, updated, turn).stop(updated);
        } else if (updated.ready() && !task.ready()) {
            component(task)
                    .ifPresent(component -> clusters.updateHistory(
                            task.launch().cluster(),
                            component.name(),
                            history -> history.readyWith(component.digest())));
        }
    }

    /** The master's kill leaves time for the stop hook, which may need the worker's replacement. */
    @Override
    public void preempting(Turn turn, Instance task) {
        if (task.goal() == Instance.Goal.RUN
                && clusters.finishingWorker(task)
                        .filter(component -> component.isMovableWorker() && !component.revocable())
                        .isPresent()) {
            clusters.putInstance(task.withGoal(Instance.Goal.DRAIN, turn.now()));
        }
    }

    /** A drain that kills a worker has reached its deadline, so the longer grace period of a preemption does not apply. */
    @Override
    public void draining(Turn turn, Instance task) {
        if (task.goal() == Instance.Goal.RUN
                && clusters.finishingWorker(task)
                        .filter(Component::isMovableWorker)
                        .isPresent()) {
            Stops.of(clusters, task, turn).stop(task);
        }
    }

    @Override
    public void unreachable(Turn turn, Instance task) {
        clusters.putInstance(task.withStatus(TaskState.TASK_UNREACHABLE, task.report()));
    }

    @Override
    public void ended(Turn turn, Instance task, TaskStatus status) {
        var end = TaskEnd.of(status);
        countEviction(turn, task, end);
        clusters.removeInstance(task);
        boolean failed = switch (end.result()) {
            case FAILED, INVALID -> true;
            case SUCCEEDED -> !task.launch().elastic();
            case KILLED, DROPPED, GONE, MISSING, UNKNOWN -> false;
        };
        if (failed && task.goal() == Instance.Goal.RUN && !end.disrupted()) {
            component(task).ifPresent(component -> recordFailure(turn.now(), task, component, status));
        }
    }

    /** Counts an eviction. A worker that was stopped or left by itself has no replacement, so its count is reset. */
    private void countEviction(Turn turn, Instance task, TaskEnd end) {
        var launch = task.launch();
        var cluster = clusters.find(launch.cluster()).orElseThrow();
        if (task.goal() != Instance.Goal.RUN || (launch.elastic() && end.result() == TaskEnd.Result.SUCCEEDED)) {
            clusters.evictions().reset(cluster.key(launch.component(), launch.index()));
        } else if (end.cause() == TaskEnd.Cause.PREEMPTION) {
            component(task).ifPresent(component -> clusters.evictions().preempted(turn, cluster, component, task));
        }
    }

    private void recordFailure(Instant now, Instance task, Component component, TaskStatus status) {
        var history = clusters.history(task.launch().cluster(), component.name());
        boolean proven = history.readyDigest().equals(component.digest());
        var previous = history.failure()
                .map(Failure::backoff)
                .filter(last -> proven ? !last.forgotten(BACKOFF, now) : !last.startsAfter(now));
        // Tasks that were launched together count as one attempt.
        var backoff = previous.filter(last -> task.since().isBefore(last.notBefore()))
                .orElseGet(() -> Backoff.afterFailure(previous, BACKOFF, now));
        var setupError = Supervisor.setupError(spec(task).name(), component, status);
        var message = "%s failed on %s: %.1024s"
                .formatted(task.launch().name(), task.launch().ip(), setupError.orElse(status.message()));
        var failure = new Failure(
                task.taskId(),
                task.agentId(),
                message,
                backoff,
                !proven && (setupError.isPresent() || backoff.failures() >= ATTEMPTS_MAX));
        // A readiness timeout can be caused by another component, so it does not rule out the agent.
        boolean avoidAgent = setupError.isPresent() && !Supervisor.readinessTimedOut(status);
        clusters.updateHistory(
                task.launch().cluster(),
                component.name(),
                stored -> (avoidAgent ? stored.withSetupError(failure) : stored).withFailure(failure));
    }

    /** Excludes a drain: the master has stored its kill, and repeating it would replace the grace period. */
    @Override
    public boolean stopping(Instance task) {
        return task.goal() == Instance.Goal.STOP;
    }

    private ClusterSpec spec(Instance task) {
        return clusters.spec(clusters.find(task.launch().cluster()).orElseThrow());
    }

    private Optional<Component> component(Instance task) {
        return clusters.component(task);
    }
}
