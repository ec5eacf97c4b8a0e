package io.moorage.master.plugins.runtime;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.rule.BatchLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * What a plugin says to events that waited for it together: it becomes one turn, and its puts one command of the registry. Not
 * thread-safe.
 */
public final class GatheredBatch {
    private final List<SchedulerCall> calls = new ArrayList<>();
    private long bytes;

    public boolean isEmpty() {
        return calls.isEmpty();
    }

    public boolean hasRoom(Batch batch) {
        return calls.size() + batch.calls().size() <= BatchLimits.CALLS_MAX
                && bytes + BatchLimits.bytes(batch) <= BatchLimits.PUT_BYTES_MAX;
    }

    public void add(Batch batch) {
        calls.addAll(batch.calls());
        bytes += BatchLimits.bytes(batch);
    }

    /** All that was added since the last time, in that order. */
    public Batch take() {
        var taken = new Batch(calls);
        calls.clear();
        bytes = 0;
        return taken;
    }
}
