package io.moorage.cron.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.framework.model.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleReaderTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final Instant LONG_AGO = Instant.parse("1990-01-01T00:00:00Z");

    @ParameterizedTest(name = "{0} in zone {1} begins at {2}")
    @CsvSource({
        "R5/2008-03-01T13:00:00Z/P1D, '', 2008-03-01T13:00:00Z",
        "R/2008-03-01T13:00:00Z/P1D, PST, 2008-03-01T21:00:00Z",
        "R/2008-03-01T13:00:00Z/P1D, Europe/Paris, 2008-03-01T12:00:00Z",
        "R/2008-03-01T13:00:00-04:00/P1D, PST, 2008-03-01T21:00:00Z",
        "R/2008-03-01T13:00:00-04:00/P1D, '', 2008-03-01T17:00:00Z",
        "R/2008-03-01T13:00:00.250+0130/P1D, '', 2008-03-01T11:30:00.250Z",
        "R/2008-03-01/P1D, PST, 2008-03-01T08:00:00Z",
        "R/2008-03-01T13:00/P1D, '', 2008-03-01T13:00:00Z",
        "R/2027-01-01T02Z/P1D, '', 2027-01-01T02:00:00Z",
        "R/2027-W01-1T02:00:00Z/P1D, '', 2027-01-04T02:00:00Z",
        "R/2027-032T02.5+01/P1D, '', 2027-02-01T01:30:00Z",
        "R/2027-3-5t2:00:00z/PT10m, '', 2027-03-05T02:00:00Z",
        "R/2027-03/P1D, '', 2027-03-01T00:00:00Z",
        "R//P1D, '', 2026-05-01T12:00:00Z",
        "R//P1D, Asia/Kolkata, 2026-05-01T12:00:00Z",
        "R1//P, '', 2026-05-01T12:00:00Z",
        "R1/2026-06-01T00:00:00Z/PT0S, BST, 2026-05-31T18:00:00Z",
    })
    void shouldReadWhatChronosTook(String text, String zone, Instant first) {
        // when
        var schedule = ok(text, zone);

        // then
        assertThat(schedule.next(LONG_AGO)).contains(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FOO",
                "R5/2008-03-01T13:00:00Z",
                "R/2008-03-01T13:00:00Z/",
                "R/2008-03-01T13:00:00Z/1D",
                "R/2008-13-01T13:00:00Z/P1D",
                "R/2027-02-31T00:00:00Z/P1Y",
                "R/2027-02-29T00:00:00Z/P1M",
                "R/1969-12-31T23:00:00Z/P1D",
                "R/+12026-12-31T23:00:00Z/P1D",
                "R-1/2008-03-01T13:00:00Z/P1D",
                "R9999999999999999999/2008-03-01T13:00:00Z/P1D",
                "R/2008-03-01T13:00:00Z/P1D/P1D",
                "R/2008-03-01T13:00:00Z/PT0.000000001S",
                "R/2008-03-01T13:00:00Z/PT0.999S",
                "R/2008-03-01T13:00:00Z/P",
                "R2//P0D",
                "R//P1H",
                "R//PT1D",
                "R//P1D2Y",
                "R//P-1D",
                "R//P9999999D",
                "60 * * * *",
                "* 24 * * *",
                "* * 0 * *",
                "* * * 13 *",
                "* * * * 8",
                "*/0 * * * *",
                "5-1 * * * *",
                "0 0 * * 1/2",
                "0 0 9 ? * 2",
                "30 0 9 * * ?",
                "0 0 9 * * ? 2030",
                "0 0 9 ? *",
                "R/2027-W54-1/P1D",
                "1,,2 * * * *",
                "* * * *",
                "0 0 0 * * *",
                "@reboot",
                "@every 1s",
                "",
                "mon * * * *",
                "٣ * * * *",
            })
    void shouldRefuseWhatMeansNothing(String text) {
        assertThat(refusal(text, "")).contains("'").endsWith(".");
    }

    @Test
    void shouldRefuseUnknownZonesAndEndlessTexts() {
        assertThat(refusal("R//P1D", "Europe/Atlantis")).startsWith("Unknown time zone 'Europe/Atlantis'");
        assertThat(refusal("R" + "1".repeat(300) + "//P1D", "")).startsWith("The schedule is too long: 306 characters");
    }

    @Test
    void shouldFindNoSlotWhereThereIsNone() {
        assertThat(ok("0 0 31 2 *", "").next(NOW)).isEmpty();
        assertThat(ok("R0//P1D", "").next(LONG_AGO)).isEmpty();
        assertThat(ok("R3/2008-03-01T13:00:00Z/P1D", "").next(NOW)).isEmpty();
        assertThat(ok("0 0 29 2 *", "").next(Instant.parse("2096-03-01T00:00:00Z")))
                .contains(Instant.parse("2104-02-29T00:00:00Z"));
    }

    @Test
    void shouldRunOnceAtTheEndOfTheGapAndOnceInTheOverlap() {
        for (var text : List.of("30 2 * * *", "R/2026-03-01T02:30:00Z/P1D")) {
            var schedule = ok(text, "Europe/Berlin");
            assertThat(slots(schedule, "2026-03-28T00:00:00Z", 3))
                    .containsExactly("2026-03-28T01:30:00Z", "2026-03-29T01:00:00Z", "2026-03-30T00:30:00Z");
            assertThat(slots(schedule, "2026-10-24T12:00:00Z", 2))
                    .containsExactly("2026-10-25T00:30:00Z", "2026-10-26T01:30:00Z");
        }
    }

    @Test
    void shouldGoThroughGapAndOverlapByElapsedTime() {
        for (var text : List.of("*/30 * * * *", "R/2026-03-01T00:00:00Z/PT30M")) {
            var schedule = ok(text, "Europe/Berlin");
            for (var day : List.of("2026-03-29T00:00:00Z", "2026-10-25T00:00:00Z")) {
                var at = Instant.parse(day);
                for (var slot : slots(schedule, day, 6)) {
                    at = at.plus(Duration.ofMinutes(30));
                    assertThat(slot).isEqualTo(at.toString());
                }
            }
        }
    }

    @Test
    void shouldReturnToTheLastDayOfTheMonth() {
        assertThat(slots(ok("R/2026-01-31T10:00:00Z/P1M", ""), "2026-01-01T00:00:00Z", 4))
                .containsExactly(
                        "2026-01-31T10:00:00Z", "2026-02-28T10:00:00Z", "2026-03-31T10:00:00Z", "2026-04-30T10:00:00Z");
        assertThat(slots(ok("R/2024-02-29T10:00:00Z/P1Y", ""), "2027-01-01T00:00:00Z", 2))
                .containsExactly("2027-02-28T10:00:00Z", "2028-02-29T10:00:00Z");
        assertThat(slots(ok("R/2026-01-01T00:00:00Z/P1M1DT1H", ""), "2026-01-01T00:00:00Z", 2))
                .containsExactly("2026-02-02T01:00:00Z", "2026-03-03T02:00:00Z");
    }

    @Test
    void shouldTakeAThousandMillionRepetitionsAndShowHowManyAreLeft() {
        // given
        var schedule = ok("R1000000000/1990-01-01T00:00:00Z/PT1S", "");

        // when, then
        assertThat(schedule.next(Instant.parse("2021-09-09T01:46:38Z")))
                .contains(Instant.parse("2021-09-09T01:46:39Z"));
        assertThat(schedule.text(Instant.parse("1990-01-02T00:00:00Z")))
                .isEqualTo("R999913599/1990-01-02T00:00:01.000Z/PT1S");
        assertThat(schedule.next(Instant.parse("2021-09-09T01:46:39Z"))).isEmpty();
        assertThat(schedule.count(LONG_AGO.minusMillis(1), NOW, Long.MAX_VALUE)).isEqualTo(1_000_000_000);
        assertThat(ok("R999999999999999999/1990-01-01T00:00:00Z/P999999Y", "").next(NOW))
                .isEmpty();
    }

    @Test
    void shouldCountSlotsWithoutEnd() {
        var line = ok("* * * * *", "");
        assertThat(line.count(NOW, NOW.plus(Duration.ofHours(1)), 1000)).isEqualTo(60);
        assertThat(line.count(NOW, NOW.plus(Duration.ofDays(3650)), 1000)).isEqualTo(1000);
    }

    @Test
    void shouldShowTheTextThatMeansTheRest() {
        assertThat(ok("R5/2026-01-01T02:30:00Z/P1D", "Europe/Berlin").text(Instant.parse("2026-01-03T12:00:00Z")))
                .isEqualTo("R2/2026-01-04T02:30:00.000+01:00/P1D");
        assertThat(ok("R2/2026-01-01T02:30:00Z/P1D", "").text(NOW)).isEqualTo("R0/2026-01-02T02:30:00.000Z/P1D");
        assertThat(ok("@daily", "").text(NOW)).isEqualTo("@daily");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5/15 * * * *|5,20,35,50 * * * *",
                "0 9 ? * MON|0 9 * * 1",
                "0 9 1 * ?|0 9 1 * *",
                "0 0 9 ? * MON-FRI|0 9 * * 1-5",
                "0 0 9 * * ? *|0 9 * * *",
                "0 9 * * ? *|0 9 * * *",
                "0 22-1 * * Saturday-SUN|0 0,1,22,23 * * 0,6",
                "0 0 L april *|0 0 30 4 *",
                "CRON_TZ=Asia/Tokyo 0 9 * * *|0 0 * * *",
                "@Daily|0 0 * * *"
            })
    void shouldReadTheCronFormsOfOtherSchedulers(String given, String standard) {
        assertThat(slots(ok(given, ""), NOW.toString(), 30)).isEqualTo(slots(ok(standard, ""), NOW.toString(), 30));
    }

    @Test
    void shouldRunAWildcardMinuteInTheRepeatedHour() {
        assertThat(slots(ok("*/15 0-6 * * *", "Europe/Berlin"), "2027-10-31T00:45:00Z", 2))
                .containsExactly("2027-10-31T01:00:00Z", "2027-10-31T01:15:00Z");
    }

    private static List<String> slots(Schedule schedule, String after, int count) {
        var slots = new ArrayList<String>();
        var at = Instant.parse(after).minusMillis(1);
        for (int i = 0; i < count; i++) {
            at = schedule.next(i == 0 ? at.plusMillis(1) : at).orElseThrow();
            slots.add(at.toString());
        }
        return slots;
    }

    private static Schedule ok(String text, String zone) {
        return switch (ScheduleReader.read(text, zone, NOW)) {
            case Result.Ok<Schedule> ok -> ok.value();
            case Result.Refused<Schedule> refused ->
                throw new AssertionError(refused.refusal().message());
        };
    }

    private static String refusal(String text, String zone) {
        return switch (ScheduleReader.read(text, zone, NOW)) {
            case Result.Ok<Schedule> ok -> throw new AssertionError(text + " was read: " + ok.value());
            case Result.Refused<Schedule> refused -> refused.refusal().message();
        };
    }
}
