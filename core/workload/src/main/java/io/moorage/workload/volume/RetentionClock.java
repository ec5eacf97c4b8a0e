package io.moorage.workload.volume;

import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.time.Duration;
import java.time.Instant;

/**
 * A stored clock that counts the time for which a scheduler has run. It advances in short steps and ignores the rest of
 * a longer gap, so neither an outage nor a wall clock that jumps forward uses up a retention period.
 */
final class RetentionClock {
    static final Duration STEP = Duration.ofMinutes(5);

    private static final Duration GAP_MAX = STEP.multipliedBy(2);
    private static final String KEY = "retention";

    private final StateTable<Reading> table;

    private record Reading(Duration elapsed, Instant at) {}

    RetentionClock(StateStore store) {
        table = store.table(PersistentVolumes.TABLE + ".clock", Reading.class);
    }

    Duration read(Instant now) {
        return table.get(KEY)
                .map(last -> {
                    var gap = now.isBefore(last.at()) ? Duration.ZERO : Duration.between(last.at(), now);
                    return last.elapsed().plus(gap.compareTo(GAP_MAX) < 0 ? gap : GAP_MAX);
                })
                .orElse(Duration.ZERO);
    }

    /** Stores the current reading and returns it. */
    Duration advance(Instant now) {
        var elapsed = read(now);
        table.put(KEY, new Reading(elapsed, now));
        return elapsed;
    }
}
