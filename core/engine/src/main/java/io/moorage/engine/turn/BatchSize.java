package io.moorage.engine.turn;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/** The bytes that a plugin's batch needs in its registry command: its changes so far, and room for its kills. */
final class BatchSize implements IntSupplier {
    /** Enough for a change that consists of a few IDs of the greatest length, in ASCII. */
    private static final int CALL_BYTES = 1024;

    private final Batch batch;
    private final List<Change> changes;
    private final ToIntFunction<DurableChange> size;
    private int measured;
    private int bytes = -1;

    /** {@code changes} grows while the batch is handled. Nothing is measured until the size is needed. */
    BatchSize(Batch batch, List<Change> changes, ToIntFunction<DurableChange> size) {
        this.batch = batch;
        this.changes = changes;
        this.size = size;
    }

    @Override
    public int getAsInt() {
        if (bytes < 0) {
            bytes = batch.calls().stream().mapToInt(BatchSize::reservedBytes).sum();
        }
        for (; measured < changes.size(); measured++) {
            if (changes.get(measured) instanceof DurableChange durable) {
                bytes += size.applyAsInt(durable);
            }
        }
        return bytes;
    }

    private static int reservedBytes(SchedulerCall call) {
        return call instanceof SchedulerCall.Kill || call instanceof SchedulerCall.AcknowledgeOperationStatus
                ? CALL_BYTES
                : 0;
    }
}
