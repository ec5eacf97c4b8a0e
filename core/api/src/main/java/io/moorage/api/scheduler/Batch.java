package io.moorage.api.scheduler;

import io.moorage.api.Stable;
import java.util.List;

/** The calls that a scheduler returns for one event. The master applies them together in one turn. */
@Stable
public record Batch(List<SchedulerCall> calls) {
    public static final Batch NOTHING = new Batch(List.of());

    public Batch {
        calls = List.copyOf(calls);
    }

    public static Batch of(SchedulerCall... calls) {
        return new Batch(List.of(calls));
    }

    /** Returns the size that {@link IoCall#BATCH_BYTES_MAX} limits. */
    public long ioBytes() {
        return calls.stream()
                .mapToLong(
                        call -> call instanceof SchedulerCall.Io io ? io.call().bytes() : 0)
                .sum();
    }
}
