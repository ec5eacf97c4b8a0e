package io.moorage.endpoints;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * A clock for measuring delays: the system clock without its steps. A step is a jump of at least {@link #STEP_MIN} against
 * the monotonic clock. Thread-safe.
 */
public final class SteadyClock implements InstantSource {
    /** Smaller corrections pass through, and change a delay by no more than this. */
    public static final Duration STEP_MIN = Duration.ofSeconds(5);

    /** A thread that was paused for longer between reading the two clocks reads them again. */
    private static final long READ_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private final InstantSource wall;
    private final LongSupplier monotonicNanos;
    private Instant lastWall = Instant.MIN;
    private long lastNanos;
    private Duration steps = Duration.ZERO;

    /**
     * One reading of the system clock.
     *
     * @param steps the sum of all steps up to this reading; negative if the clock was set back
     */
    public record Reading(Instant wall, Duration steps) {}

    public SteadyClock(InstantSource wall) {
        this(wall, System::nanoTime);
    }

    public SteadyClock(InstantSource wall, LongSupplier monotonicNanos) {
        this.wall = wall;
        this.monotonicNanos = monotonicNanos;
    }

    @Override
    public Instant instant() {
        var reading = read();
        return reading.wall().minus(reading.steps());
    }

    public synchronized Reading read() {
        long nanos;
        Instant now;
        do {
            nanos = monotonicNanos.getAsLong();
            now = wall.instant();
        } while (monotonicNanos.getAsLong() - nanos > READ_NANOS_MAX);
        if (!lastWall.equals(Instant.MIN)) {
            var step = Duration.between(lastWall.plusNanos(nanos - lastNanos), now);
            if (step.abs().compareTo(STEP_MIN) >= 0) {
                steps = steps.plus(step);
            }
        }
        lastWall = now;
        lastNanos = nanos;
        return new Reading(now, steps);
    }

    /** Returns a sentence about a step, for logs. */
    public static String describe(Duration step) {
        return "The system clock was set %s by %d s."
                .formatted(
                        step.isNegative() ? "back" : "forward",
                        step.abs().plusMillis(500).toSeconds());
    }
}
