package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.workload.Turn;
import io.moorage.workload.task.StatusUpdates;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Postpones status updates while a burst of runs takes several offer rounds to launch, so that recording the first runs
 * does not delay the last. Agents resend updates until they are acknowledged, so a failover loses none.
 */
final class DeferredUpdates {
    /** How long a burst continues after a round that reached its limit. */
    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

    /** The limit for a whole burst, below the time after which agents resend an update. */
    private static final Duration DELAY_MAX = Duration.ofSeconds(6);

    private static final int RELEASED_PER_TURN_MAX = 500;

    private final StatusUpdates<Instance> updates;
    private final LinkedHashMap<TaskId, TaskStatus> deferred = new LinkedHashMap<>();
    private Instant burstStart = Instant.MIN;
    private Optional<Instant> burstDeadline = Optional.empty();

    DeferredUpdates(StatusUpdates<Instance> updates) {
        this.updates = updates;
    }

    /** Starts or extends a burst if an offer round reached its launch limit, and ends it once every run has launched. */
    void roundEnded(Turn turn, boolean full, boolean allLaunched) {
        if (allLaunched || (!full && !inBurst(turn))) {
            burstDeadline = Optional.empty();
        } else if (full) {
            if (burstDeadline.isEmpty()) {
                burstStart = turn.now();
            }
            burstDeadline =
                    Optional.of(Collections.min(List.of(turn.now().plus(PAUSE_MAX), burstStart.plus(DELAY_MAX))));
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
