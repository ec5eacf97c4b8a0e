package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.workload.Turn;
import io.moorage.workload.task.StatusUpdates;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Postpones status updates while a burst of runs takes several offer rounds to launch, so that recording the first runs
 * does not delay the last. Agents resend updates until they are acknowledged, so a failover loses none.
 */
final class DeferredUpdates {
    private static final Duration DELAY_MAX = Duration.ofSeconds(2);
    private static final int RELEASED_PER_TURN_MAX = 500;

    private final StatusUpdates<Instance> updates;
    private final LinkedHashMap<TaskId, TaskStatus> deferred = new LinkedHashMap<>();
    private Optional<Instant> burstDeadline = Optional.empty();

    DeferredUpdates(StatusUpdates<Instance> updates) {
        this.updates = updates;
    }

    /** Starts a burst if an offer round reached its launch limit, and ends it once every run has launched. */
    void roundEnded(Turn turn, boolean full, boolean allLaunched) {
        if (allLaunched || (!full && !inBurst(turn))) {
            burstDeadline = Optional.empty();
        } else if (burstDeadline.isEmpty()) {
            burstDeadline = Optional.of(turn.now().plus(DELAY_MAX));
        }
    }

    /** Applies or postpones an update. The updates of one task keep their order. */
    void add(Turn turn, TaskStatus status) {
        Optional.ofNullable(deferred.remove(status.taskId())).ifPresent(earlier -> updates.apply(turn, earlier));
        if (inBurst(turn) && status.uuid().isPresent() && !status.state().terminal()) {
            deferred.put(status.taskId(), status);
        } else {
            updates.apply(turn, status);
        }
    }

    void settle(Turn turn) {
        for (int count = 0; count < RELEASED_PER_TURN_MAX && !deferred.isEmpty() && !inBurst(turn); count++) {
            updates.apply(turn, deferred.pollFirstEntry().getValue());
        }
    }

    Optional<Instant> wakeAt(Turn turn) {
        return deferred.isEmpty() ? Optional.empty() : inBurst(turn) ? burstDeadline : Optional.of(turn.now());
    }

    private boolean inBurst(Turn turn) {
        return burstDeadline.isPresent() && turn.now().isBefore(burstDeadline.get());
    }
}
