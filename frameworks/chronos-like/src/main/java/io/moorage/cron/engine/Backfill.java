package io.moorage.cron.engine;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.moorage.cron.model.Trigger.Scheduled;
import io.moorage.cron.schedule.Schedule;
import io.moorage.cron.schedule.ScheduleReader;
import java.time.Instant;
import java.util.Optional;

/** The slots from {@code next} to {@code until} that have yet to run. It has its own schedule, so edits do not affect it. */
public record Backfill(
        @JsonProperty("schedule") String scheduleText, String zone, Instant next, Instant until, Instant createdAt) {
    /** The limit for one request. Counting stops above it. */
    static final int SLOTS_MAX = 10_000;

    static Backfill of(Scheduled trigger, Instant first, Instant until, Instant now) {
        return new Backfill(trigger.text(), trigger.zone(), first, until, now);
    }

    public long count() {
        return 1 + schedule().count(next, until, SLOTS_MAX);
    }

    /** Returns the slots after the next one, if there are any. */
    Optional<Backfill> rest() {
        return schedule()
                .next(next)
                .filter(slot -> !slot.isAfter(until))
                .map(slot -> new Backfill(scheduleText, zone, slot, until, createdAt));
    }

    private Schedule schedule() {
        return ScheduleReader.read(scheduleText, zone, Instant.EPOCH).orElseThrow();
    }
}
