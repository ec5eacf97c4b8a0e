package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.engine.rule.BatchLimits;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The stored state of a scheduler under test. It enforces the master's limits on each batch. */
final class CommittedState {
    private final TreeMap<String, Blob> committed = new TreeMap<>();
    private long putBytes;

    /** Applies the batch's puts and deletes, and returns the keys that were put. */
    Set<String> commit(Batch batch) {
        assertThat(BatchLimits.problem(batch))
                .as("the reason to reject a batch")
                .isEmpty();
        var put = new HashSet<String>();
        for (var call : batch.calls()) {
            if (call instanceof Put p) {
                put.add(p.key());
                committed.put(p.key(), p.value());
            } else if (call instanceof SchedulerCall.Delete d) {
                committed.remove(d.key());
            }
        }
        putBytes += batch.calls().stream().mapToLong(CommittedState::bytes).sum();
        return put;
    }

    SortedMap<String, Blob> entries() {
        return committed;
    }

    long putBytes() {
        return putBytes;
    }

    /** As the host of plugins counts them. */
    private static long bytes(SchedulerCall call) {
        return switch (call) {
            case Put put -> put.value().length() + 3L * put.key().length() + 256;
            case SchedulerCall.Delete delete -> 3L * delete.key().length() + 256;
            case SchedulerCall.Kill kill -> 256;
            default -> 0;
        };
    }
}
