package io.moorage.endpoints;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * A clock for measuring delays: the system clock without its steps. A step is a jump of at least {@link #STEP_MIN} against
 * the monotonic clock. A suspension of the host stops only the monotonic clock, and counts as elapsed time. Thread-safe.
 */
public final class SteadyClock implements InstantSource {
    /** Smaller corrections pass through, and change a delay by no more than this. */
    public static final Duration STEP_MIN = Duration.ofSeconds(5);

    /** A thread that was paused for longer between reading the two clocks reads them again. */
    private static final long READ_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private final InstantSource wall;
    private final LongSupplier monotonicNanos;
    private final LongSupplier suspendedNanos;
    private long lastSuspendedNanos;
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
        this(wall, System::nanoTime, SteadyClock::hostSuspendedNanos);
    }

    public SteadyClock(InstantSource wall, LongSupplier monotonicNanos, LongSupplier suspendedNanos) {
        this.suspendedNanos = suspendedNanos;
        lastSuspendedNanos = suspendedNanos.getAsLong();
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
            if (step.compareTo(STEP_MIN) >= 0) {
                step = step.minus(takeSuspension());
            }
            if (step.abs().compareTo(STEP_MIN) >= 0) {
                steps = steps.plus(step);
            }
        }
        lastWall = now;
        lastNanos = nanos;
        return new Reading(now, steps);
    }

    /** Returns how long the host was suspended since the last call. The source is too coarse for less than a second. */
    private Duration takeSuspension() {
        long total = suspendedNanos.getAsLong();
        var suspension = Duration.ofNanos(total - lastSuspendedNanos);
        lastSuspendedNanos = total;
        return suspension.toSeconds() > 0 ? suspension : Duration.ZERO;
    }

    /** Returns the time that Linux has been suspended, plus a constant; zero on other systems. */
    private static long hostSuspendedNanos() {
        try {
            long nanos;
            String uptime;
            do {
                nanos = System.nanoTime();
                uptime = Files.readString(Path.of("/proc/uptime"));
            } while (System.nanoTime() - nanos > READ_NANOS_MAX);
            return (long) (Double.parseDouble(uptime.split(" ", 2)[0]) * 1e9) - nanos;
        } catch (IOException | NumberFormatException unavailable) {
            return 0;
        }
    }

    /** Returns a sentence about a step, for logs. */
    public static String describe(Duration step) {
        return "The system clock was set %s by %d s."
                .formatted(
                        step.isNegative() ? "back" : "forward",
                        step.abs().plusMillis(500).toSeconds());
    }
}
