package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The framework itself, two days before and after clocks change: what it launches, and for which slots. */
@Tag("slow")
class ClockChangesTest {
    private static final Duration AROUND = Duration.ofDays(2);
    private static final Duration STEP = Duration.ofMinutes(30);

    private final SchedulerHost host = new SchedulerHost(new CronSchedulerFactory(), 1);
    private final List<Instant> nightly = new ArrayList<>();
    private final List<Instant> hourly = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "Africa/Casablanca", "Australia/Lord_Howe"})
    void shouldRunEachSlotOnceWhenClocksChange(String name) {
        // given
        var zone = ZoneId.of(name);
        var change = zone.getRules().nextTransition(host.now()).getInstant();
        var begin = change.minus(AROUND);
        var end = change.plus(AROUND);
        host.addAgent("a1", 10);
        host.advance(Duration.between(host.now(), begin));
        create("nightly", "30 2 * * *", name);
        create("hourly", "0 * * * *", name);

        // when
        while (host.now().isBefore(end)) {
            host.advance(STEP);
            host.offer();
            host.progress();
            finish("nightly", nightly);
            finish("hourly", hourly);
        }

        // then
        assertThat(nightly).isEqualTo(nights(zone, begin, end)).hasSizeBetween(3, 5);
        assertThat(hourly).isEqualTo(hours(zone, begin, end)).hasSizeGreaterThan(90);
    }

    private void create(String job, String schedule, String zone) {
        var body = "{'name':'%s','command':'true','schedule':'%s','scheduleTimeZone':'%s'}"
                .formatted(job, schedule, zone)
                .replace('\'', '"');
        assertThat(host.request("POST", "/v1/scheduler/iso8601", body).status()).isEqualTo(204);
    }

    private void finish(String job, List<Instant> runs) {
        for (var task : host.live(job)) {
            runs.add(Instant.ofEpochMilli(
                    Long.parseLong(task.info().command().environment().get("CHRONOS_JOB_RUN_TIME"))));
            host.update(task.info().taskId(), TaskState.TASK_FINISHED);
        }
        host.forgetEnded();
    }

    /** Each day at half past two; where clocks skip that, when they have, and where they show it twice, the first time. */
    private static List<Instant> nights(ZoneId zone, Instant begin, Instant end) {
        var time = LocalTime.of(2, 30);
        var slots = new ArrayList<Instant>();
        for (var day = LocalDate.ofInstant(begin, zone); ; day = day.plusDays(1)) {
            var local = day.atTime(time);
            var change = zone.getRules().getTransition(local);
            var slot = change != null && change.isGap()
                    ? change.getInstant()
                    : local.atZone(zone).toInstant();
            if (slot.isAfter(end)) {
                return slots;
            }
            if (!slot.isBefore(begin)) {
                slots.add(slot);
            }
        }
    }

    /** Whenever clocks show a full hour. */
    private static List<Instant> hours(ZoneId zone, Instant begin, Instant end) {
        var slots = new ArrayList<Instant>();
        for (var minute = begin; !minute.isAfter(end); minute = minute.plusSeconds(60)) {
            if (minute.atZone(zone).getMinute() == 0) {
                slots.add(minute);
            }
        }
        return slots;
    }
}
