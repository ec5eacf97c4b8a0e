package io.moorage.cli.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalTest {
    @ParameterizedTest
    @CsvSource({
        "R/2026-01-01T02:00:00Z/P1D, R/2026-07-01T02:00:00.000+02:00/P1D, Europe/Berlin, true",
        "R/2026-01-01T02:00:00Z/P1D, R/2026-07-01T03:00:00.000Z/P1D, '', false",
        "R/2026-01-01T02:00:00/PT24H, R/2026-01-03T02:00:00.000Z/PT24H, '', true",
        "R/2026-01-31T00:00:00+0100/P1M, R/2029-03-31T00:00:00.000+01:00/P1M, '', true",
        "R5/2026-01-01T00:00:00Z/P1W, R3/2026-01-15T00:00:00Z/P1W, '', true",
        "R5/2026-01-01T00:00:00Z/P1W, R5/2026-01-15T00:00:00Z/P1W, '', false",
        "R/2026-01-01T00:00:00Z/PT1H, R/2026-01-02T00:00:00Z/PT2H, '', false",
        "R/2026-01-02T00:00:00Z/PT1H, R/2026-01-01T00:00:00Z/PT1H, '', false"
    })
    void shouldTellAnAdvancedScheduleFromAnEditedOne(String first, String rest, String zone, boolean same) {
        assertThat(Interval.parse(first, zone)
                        .orElseThrow()
                        .leadsTo(Interval.parse(rest, zone).orElseThrow()))
                .isEqualTo(same);
    }

    @Test
    void shouldNotThrowForDamagedSchedules() {
        var random = new Random(1);
        var original = Interval.parse("R5/2026-01-31T02:00:00.000+01:00/P1M2DT3H4.5S", "")
                .orElseThrow();
        int parsed = 0;
        for (int i = 0; i < 2_000; i++) {
            var text = new StringBuilder("R5/2026-01-31T02:00:00.000+01:00/P1M2DT3H4.5S");
            var part = "019RPTZ/-:.".substring(random.nextInt(11)).substring(0, 1);
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(2), part.repeat(random.nextInt(12)));
            var interval = Interval.parse(text.toString(), "");
            if (interval.isPresent()) {
                parsed++;
                assertThat(interval.get().leadsTo(interval.get()))
                        .as("%s", text)
                        .isTrue();
                assertThat(original.leadsTo(interval.get())
                                && interval.get().first().isBefore(original.first()))
                        .as("%s", text)
                        .isFalse();
            }
        }
        assertThat(parsed).isPositive();
    }
}
