package io.moorage.replay.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** Simulated time, in milliseconds from zero, and the actions that are scheduled in it. */
public final class ReplayClock {
    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final PriorityQueue<Scheduled> queue = new PriorityQueue<>();
    private long millis;
    private long scheduled;

    public long millis() {
        return millis;
    }

    /** Runs an action at the given time, or next if that has passed. Actions of one time keep their order. */
    public void at(long atMillis, Runnable action) {
        queue.add(new Scheduled(Math.max(millis, atMillis), scheduled++, action));
    }

    /** Runs an action at every later multiple of the interval. */
    public void every(Duration interval, Runnable action) {
        every(interval, () -> true, action);
    }

    void every(Duration interval, BooleanSupplier continues, Runnable action) {
        at((millis / interval.toMillis() + 1) * interval.toMillis(), () -> {
            if (continues.getAsBoolean()) {
                action.run();
                every(interval, continues, action);
            }
        });
    }

    /** Delivers a message, which takes one millisecond. */
    void send(Runnable delivery) {
        at(millis + 1, delivery);
    }

    Instant now() {
        return ORIGIN.plusMillis(millis);
    }

    static long millisOf(Instant time) {
        return Duration.between(ORIGIN, time).plusNanos(999_999).toMillis();
    }

    /** Advances to the next action, and runs all that are due then. */
    void advance() {
        millis = queue.element().millis();
        while (!queue.isEmpty() && queue.element().millis() <= millis) {
            queue.remove().action().run();
        }
    }

    private record Scheduled(long millis, long number, Runnable action) implements Comparable<Scheduled> {
        @Override
        public int compareTo(Scheduled other) {
            return millis != other.millis ? Long.compare(millis, other.millis) : Long.compare(number, other.number);
        }
    }
}
