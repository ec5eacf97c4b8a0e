package io.moorage.engines.cluster;

import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engines.cluster.Instance.Goal;
import io.moorage.engines.model.Component;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.util.Optional;

/** Kills the tasks of a cluster. Every kill runs the stop hook; they differ in the time that they leave for it. */
record Stops(Clusters clusters, Cluster cluster, Turn turn) {
    static Stops of(Clusters clusters, Instance task, Turn turn) {
        return new Stops(clusters, clusters.find(task.launch().cluster()).orElseThrow(), turn);
    }

    /** Lets a worker finish its work for as long as in a hand-over. */
    void handOver(Instance task, Component component) {
        drain(task, component.handOverTimeout());
    }

    /** Lets a task finish its work. One that is not ready has none. */
    void drain(Instance task, Duration gracePeriod) {
        if (task.ready()) {
            kill(task, Goal.DRAIN, Optional.of(gracePeriod));
        } else {
            stop(task);
        }
    }

    /** Stops a task whose component is no longer defined, within the grace period of its launch. */
    void drainUndefined(Instance task) {
        if (task.goal() == Goal.RUN) {
            kill(task, Goal.DRAIN, Optional.empty());
        }
    }

    /** Repeats the kill of a draining task. An agent only ever shortens a grace period. */
    void shorten(Instance task, Duration gracePeriod) {
        turn.call(new SchedulerCall.Kill(task.taskId(), Optional.of(task.agentId()), Optional.of(gracePeriod)));
    }

    void stop(Instance task) {
        if (task.goal() != Goal.STOP) {
            kill(
                    task,
                    Goal.STOP,
                    Optional.of(clusters.component(task)
                            .map(Component::stopTimeout)
                            .orElse(Component.FALLBACK_STOP_TIMEOUT)));
        }
    }

    /** Stops every task of a removed cluster. Workers finish first, because they need the other components for that. */
    void removeAll() {
        boolean graceful = cluster.phase() == Cluster.Phase.REMOVED;
        for (var task : clusters.instances(cluster.id())) {
            clusters.component(task)
                    .filter(component -> graceful && component.isMovableWorker())
                    .ifPresent(component -> {
                        if (!hasHeads(component)) {
                            stop(task);
                        } else if (task.goal() == Goal.RUN) {
                            handOver(task, component);
                        }
                    });
        }
        var tasks = clusters.instances(cluster.id());
        if (!graceful
                || tasks.stream()
                        .noneMatch(task -> task.goal() == Goal.DRAIN
                                && clusters.component(task)
                                        .filter(Component::isMovableWorker)
                                        .isPresent())) {
            tasks.forEach(this::stop);
        }
    }

    /** Returns whether every single instance on which the component depends is running, and is not being stopped. */
    boolean hasHeads(Component component) {
        return component.dependencies().stream()
                .map(clusters.spec(cluster)::component)
                .filter(other -> !other.scaling().scalable())
                .allMatch(head -> clusters.first(cluster.id(), head).isPresent());
    }

    private void kill(Instance task, Goal goal, Optional<Duration> gracePeriod) {
        turn.call(new SchedulerCall.Kill(task.taskId(), Optional.of(task.agentId()), gracePeriod));
        clusters.putInstance(task.withGoal(goal, turn.now()));
    }
}
