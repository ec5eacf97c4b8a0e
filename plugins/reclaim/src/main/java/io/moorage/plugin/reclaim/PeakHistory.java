package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The peak of several tasks' total use of one resource in a sliding window.
 *
 * <p>The window is a ring of slots. Each holds the peak of the total, and the peak of every task. When a task leaves,
 * the total's peak is capped by the summed peaks of the others, which is still an upper bound. Memory and the time of a
 * sample are linear in the number of tasks.
 */
final class PeakHistory {
    /** One more than the window needs, because the newest slot is incomplete. */
    private static final int SLOTS = 61;

    private final long slotNanos;
    private final Map<ContainerId, long[]> taskPeaks = new HashMap<>();
    private final long[] summedPeaks = new long[SLOTS];
    private final long[] totalPeaks = new long[SLOTS];
    private long newestSlot;

    PeakHistory(Duration window) {
        slotNanos = window.toNanos() / (SLOTS - 1);
    }

    /** Records the use of all current tasks, and returns the peak of their total. */
    long record(Duration time, Map<ContainerId, Long> uses) {
        int slot = advanceTo(time);
        taskPeaks.entrySet().removeIf(task -> {
            boolean departed = !uses.containsKey(task.getKey());
            if (departed) {
                subtract(task.getValue());
            }
            return departed;
        });
        long total = 0;
        for (var task : uses.entrySet()) {
            long use = task.getValue();
            var peaks = taskPeaks.computeIfAbsent(task.getKey(), id -> backfill(use));
            summedPeaks[slot] += Math.max(0, use - peaks[slot]);
            peaks[slot] = Math.max(peaks[slot], use);
            total += use;
        }
        totalPeaks[slot] = Math.max(totalPeaks[slot], total);
        return Arrays.stream(totalPeaks).max().orElseThrow();
    }

    /** Returns the time until the peak leaves the window. */
    Duration peakRemaining(Duration time) {
        long peakSlot = newestSlot;
        for (long slot = newestSlot - 1; slot > newestSlot - SLOTS; slot--) {
            if (totalPeaks[Math.floorMod(slot, SLOTS)] > totalPeaks[Math.floorMod(peakSlot, SLOTS)]) {
                peakSlot = slot;
            }
        }
        return Duration.ofNanos((peakSlot + SLOTS) * slotNanos).minus(time);
    }

    private int advanceTo(Duration time) {
        long slot = Math.floorDiv(time.toNanos(), slotNanos);
        for (long next = Math.max(newestSlot + 1, slot - SLOTS + 1); next <= slot; next++) {
            int expired = Math.floorMod(next, SLOTS);
            summedPeaks[expired] = 0;
            totalPeaks[expired] = 0;
            taskPeaks.values().forEach(peaks -> peaks[expired] = 0);
        }
        newestSlot = slot;
        return Math.floorMod(slot, SLOTS);
    }

    private void subtract(long[] peaks) {
        for (int slot = 0; slot < SLOTS; slot++) {
            summedPeaks[slot] -= peaks[slot];
            totalPeaks[slot] = Math.min(totalPeaks[slot], summedPeaks[slot]);
        }
    }

    /** Adds a new task to the past as well, because the other tasks' peak can recur on top of its use. */
    private long[] backfill(long use) {
        var peaks = new long[SLOTS];
        for (int slot = 0; slot < SLOTS; slot++) {
            peaks[slot] = use;
            summedPeaks[slot] += use;
            totalPeaks[slot] += use;
        }
        return peaks;
    }
}
