package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Put;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The stored state of a scheduler under test. It enforces the master's limits on each batch. */
final class CommittedState {
    /** The bounds of one turn; see the host of plugins in the master. */
    private static final int BATCH_CALLS_MAX = 10_000;

    private static final int BATCH_PUT_BYTES_MAX = 3 * 1024 * 1024;

    private final TreeMap<String, Blob> committed = new TreeMap<>();
    private long putBytes;

    /** Applies the batch's puts and deletes, and returns the keys that were put. */
    Set<String> commit(Batch batch) {
        var put = new HashSet<String>();
        for (var call : batch.calls()) {
            if (call instanceof Put p) {
                assertThat(p.key()).hasSizeLessThanOrEqualTo(Put.KEY_LENGTH_MAX);
                assertThat(p.value().length()).isLessThanOrEqualTo(Put.VALUE_BYTES_MAX);
                put.add(p.key());
                committed.put(p.key(), p.value());
            } else if (call instanceof SchedulerCall.Delete d) {
                committed.remove(d.key());
            }
        }
        long bytes = batch.calls().stream().mapToLong(CommittedState::bytes).sum();
        putBytes += bytes;
        assertThat(batch.ioBytes()).as("bytes sent in one turn").isLessThanOrEqualTo(IoCall.BATCH_BYTES_MAX);
        assertThat(bytes).as("bytes put in one turn").isLessThanOrEqualTo(BATCH_PUT_BYTES_MAX);
        assertThat(batch.calls()).as("calls in one turn").hasSizeLessThanOrEqualTo(BATCH_CALLS_MAX);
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
