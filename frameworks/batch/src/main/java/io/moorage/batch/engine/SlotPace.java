package io.moorage.batch.engine;

import io.moorage.api.demand.ReleaseRequest;
import io.moorage.batch.slot.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** Decides how many indexes a slot gets in advance, and when it gives up its resources. In memory only. */
final class SlotPace {
    /** The archive lists 20,000 files of a task, and an index has up to three. */
    static final int INDEXES_MAX = 6_000;

    /** Nothing asks for room on behalf of a lowered quota, or of a framework that reports no demand. */
    static final Duration LIFETIME = Duration.ofMinutes(1);

    /** How long a slot runs before it yields to work that has no better claim, which is enough to pay for its launch. */
    static final Duration TURN = Duration.ofSeconds(5);

    private static final int QUEUE_MAX = 1_000;
    private static final int ALL_QUEUES_MAX = 50_000;

    /** A queue lasts for this many intervals between replies. */
    private static final int INTERVALS_AHEAD = 5;

    private final Instant since;
    private Instant lastResult;
    private Instant lastAssigned;
    private Instant lastOutput;
    private Instant othersWaitUntil = Instant.MIN;
    private double perMillisecond;
    private boolean released;

    SlotPace(Instant now) {
        since = now;
        lastResult = now;
        lastAssigned = now;
        lastOutput = now;
    }

    /** Returns the time in which results gather. It keeps the replies of all slots below about 500 a second. */
    static int intervalMillis(int slots) {
        return Math.max(100, 2 * slots);
    }

    /** Notes new lines in the outbox, with the results of so many indexes. */
    void reported(int indexes, Instant now) {
        lastOutput = now;
        if (indexes > 0) {
            perMillisecond = indexes
                    / Math.max(1.0, (double) Duration.between(lastResult, now).toMillis());
            lastResult = now;
        }
    }

    void assigned(Instant now) {
        lastAssigned = now;
    }

    /** Returns how long the queue should be. With long indexes, it has only the running one. */
    int queueLength(int slots) {
        long ahead = Math.round(perMillisecond * intervalMillis(slots) * INTERVALS_AHEAD);
        return Math.clamp(1 + ahead, 1, Math.min(QUEUE_MAX, ALL_QUEUES_MAX / slots));
    }

    void requested(ReleaseRequest request) {
        released |= !request.idleOnly();
        othersWaitUntil = request.deadline();
    }

    /** Returns whether the slot should have reported an index as late by now. An index may have killed its timer. */
    boolean isOverdue(int limitSeconds, Instant now) {
        return now.isAfter(lastOutput.plusSeconds(limitSeconds).plus(TURN));
    }

    /** Returns whether to close the slot. That also frees a queue that is stuck behind unexpectedly long indexes. */
    boolean isOver(Slot slot, int slots, BooleanSupplier otherJobWaits, Instant now) {
        var stuckAt = lastAssigned.plus(TURN).plusMillis((long) intervalMillis(slots) * INTERVALS_AHEAD);
        return released
                || now.isAfter(since.plus(LIFETIME))
                || (slot.queue().size() > 1 && now.isAfter(stuckAt))
                || (now.isAfter(since.plus(TURN)) && (now.isBefore(othersWaitUntil) || otherJobWaits.getAsBoolean()));
    }
}
