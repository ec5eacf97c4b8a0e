package io.moorage.master.plugins.runtime;

import io.moorage.api.scheduler.Incarnation;
import io.moorage.endpoints.SteadyClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** The time that a scheduler sees: the system time, without the steps since the scheduler was created. Thread-safe. */
public final class IncarnationClock implements InstantSource {
    private final SteadyClock clock;
    private volatile Duration stepsAtStart = Duration.ZERO;

    public IncarnationClock(SteadyClock clock) {
        this.clock = clock;
    }

    /** Returns to the system time for a new scheduler, and returns the step since its predecessor under this leader. */
    public Duration restart(Incarnation incarnation) {
        var step = pendingStep();
        stepsAtStart = stepsAtStart.plus(step);
        return incarnation.startNumber() > 1 ? step : Duration.ZERO;
    }

    /** Returns how far the system time is ahead of this clock. */
    public Duration pendingStep() {
        return clock.read().steps().minus(stepsAtStart);
    }

    @Override
    public Instant instant() {
        return clock.instant().plus(stepsAtStart);
    }
}
