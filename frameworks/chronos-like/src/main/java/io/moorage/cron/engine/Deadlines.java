package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.cron.engine.Instance.Stop;
import io.moorage.cron.model.JobDefinition;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.task.Reconciliation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The time limits of launched attempts: for starting, for running, and for an unreachable agent. */
final class Deadlines {
    private static final Duration STAGING_MAX = Duration.ofMinutes(5);
    private static final Duration DELETED_JOB_LOST_AFTER = Duration.ofMinutes(10);
    private static final int EXPIRED_PER_TURN_MAX = 200;

    private final CronState state;
    private final Runs runs;
    private final Attempts attempts;
    private final Reconciliation<Instance> reconciliation;
    private final Alarms<TaskId> alarms = new Alarms<>();

    Deadlines(CronState state, Runs runs, Attempts attempts, Reconciliation<Instance> reconciliation) {
        this.state = state;
        this.runs = runs;
        this.attempts = attempts;
        this.reconciliation = reconciliation;
    }

    void settle(Turn turn) {
        var due = nextDue(turn);
        for (int count = 0; count < EXPIRED_PER_TURN_MAX && due.isPresent(); count++) {
            expire(turn, state.instance(due.get()).orElseThrow());
            due = nextDue(turn);
        }
    }

    Optional<Instant> first() {
        return alarms.first();
    }

    private Optional<TaskId> nextDue(Turn turn) {
        for (var id : state.takeTouchedInstances()) {
            alarms.set(
                    id,
                    state.instance(id)
                            .filter(reconciliation::settled)
                            .flatMap(instance -> of(state, instance)
                                    .map(at -> instance.running()
                                                    || instance.unreachableSince()
                                                            .isPresent()
                                            ? at
                                            : reconciliation.startDeadline(at))));
        }
        return alarms.due(turn.now());
    }

    /** Returns the time at which the attempt is killed or given up. */
    static Optional<Instant> of(CronState state, Instance instance) {
        var policy = state.job(instance.run().job()).map(Job::policy);
        var timeout = policy.flatMap(JobDefinition.Policy::completionMax)
                .map(instance.startedAt().orElse(instance.stagedAt())::plus);
        if (instance.unreachableSince().isPresent()) {
            var lostAt = state.job(instance.run().job())
                    .map(job -> job.definition().lostAfter())
                    .orElse(Optional.of(DELETED_JOB_LOST_AFTER))
                    .map(instance.unreachableSince().get()::plus);
            return Stream.concat(timeout.stream(), lostAt.stream()).min(Comparator.naturalOrder());
        }
        if (instance.stopping().isPresent()) {
            return Optional.empty();
        }
        return instance.running()
                ? timeout
                : Optional.of(state.lastProgress(instance).plus(STAGING_MAX));
    }

    private void expire(Turn turn, Instance instance) {
        if (instance.unreachableSince().isPresent()) {
            // If the master loses this kill, the task is killed as unknown when its agent returns.
            runs.stop(instance, Stop.KILLED);
            attempts.lost(
                    turn,
                    instance,
                    "Agent %s has been unreachable for %s."
                            .formatted(
                                    AgentLabel.of(instance.agentId(), instance.host()),
                                    Duration.between(instance.unreachableSince().get(), turn.now())
                                            .truncatedTo(ChronoUnit.SECONDS)));
        } else {
            runs.stop(instance, instance.running() ? Stop.TIMED_OUT : Stop.STAGED_TOO_LONG);
        }
    }
}
