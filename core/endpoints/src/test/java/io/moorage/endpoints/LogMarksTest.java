package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endpoints.LogMarks.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LogMarksTest {
    @Test
    void shouldInventNoTime() {
        var marks = LogMarks.parse("+1000\n5000 4 0\n6000 8 0\n+900\n7000 12 0\n");

        assertThat(marks.timeOf("stdout", 4)).as("earlier marks may be missing").isEmpty();
        assertThat(marks.timeOf("stdout", 8)).as("a mark of 0.4").isEmpty();
        assertThat(marks.timeOf("stdout", 9)).contains(time(7_000, 900));
        assertThat(marks.timeOf("stdout", 12)).contains(time(7_000, 900));
        assertThat(marks.timeOf("stdout", 13)).as("after the last mark").isEmpty();
    }

    @Test
    void shouldReadPastTheZerosOfAPowerFailure() {
        assertThat(LogMarks.parse("1 0 0\n+1\n2 \0\0\0+5\n9 4 0\n+1\n10 8 0\n").timeOf("stdout", 8))
                .contains(time(10, 1));
    }

    @Test
    void shouldDateATruncatedLogInTheSandboxAndInTheArchive() {
        var marks = LogMarks.parse("1 0 0\n+1\n2 3 2\n+1\n3 50 2\n+1\n4 5 2\n");
        var archived = marks.shifted(50, 0);

        assertThat(marks.timeOf("stdout", 3)).contains(time(4, 1));
        assertThat(archived.timeOf("stdout", 50)).isEmpty();
        assertThat(archived.timeOf("stdout", 55)).contains(time(4, 1));
        assertThat(archived.timeOf("stderr", 2)).contains(time(2, 1));
    }

    @Test
    void shouldWidenTheTimeAfterMissingMarks() {
        var start = LogMarks.parse("1 0 0\n+1\n2 4 0\n");

        assertThat(start.followedBy(LogMarks.parse("2 4 0\n+1\n9 8 0\n")).timeOf("stdout", 8))
                .contains(time(9, 1));
        assertThat(start.followedBy(LogMarks.parse("+1\n9 8 0\n")).timeOf("stdout", 8))
                .contains(time(9, 8));
    }

    /** The task writes a byte each second. To be quick, only its last day has a mark for each. */
    @Test
    void shouldDateAYearOfOutputWithinTheSizeLimit() {
        long year = Duration.ofDays(365).toSeconds();
        var start = Instant.parse("2026-01-01T00:00:00Z");
        var text = new StringBuilder(new Mark(start.toEpochMilli(), 0, 0).line());
        for (long second = 0; second < year; ) {
            long step = year - second > 86_400 ? 600 : 1;
            second += step;
            text.append(
                    new Mark(start.plusSeconds(second).toEpochMilli(), second, second * 1_000, step * 1_000).line());
            if (text.length() > LogMarks.BYTES_MAX) {
                text = new StringBuilder(LogMarks.parse(text.toString()).thinned());
            }
        }

        assertThat(text.length()).isLessThanOrEqualTo(LogMarks.BYTES_MAX);
        var marks = LogMarks.parse(text.toString());
        for (long age = 0; age < year; age += 1 + age / 100) {
            var time = marks.timeOf("stdout", year - age).orElseThrow();
            assertThat(start.plusSeconds(year - age)).isBetween(time.at().minus(time.precision()), time.at());
            assertThat(time.precision().toSeconds()).as("age %d", age).isLessThanOrEqualTo(age < 1_800 ? 1 : age / 50);
        }
    }

    private static LogMarks.Time time(long millis, long spanMillis) {
        return new LogMarks.Time(Instant.ofEpochMilli(millis), Duration.ofMillis(spanMillis));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldReadEveryWholeLineAndKeepOrderWhenThinned(int seed) {
        var random = new Random(seed);
        var marks = new ArrayList<>(List.of(new Mark(1, 0, 1)));
        while (marks.size() < 200) {
            var last = marks.getLast();
            marks.add(new Mark(
                    last.millis() + 1 + random.nextInt(5_000), last.stdout() + random.nextInt(99), last.stderr() + 1));
        }
        var text = marks.stream().map(Mark::line).collect(Collectors.joining());
        var cut = text.substring(0, random.nextInt(text.length()));
        var parsed = LogMarks.parse(text);

        assertThat(LogMarks.parse(cut).marks()).isEqualTo(marks.subList(0, (int)
                cut.chars().filter(c -> c == '\n').count()));
        assertThat(parsed.before(Instant.ofEpochMilli(marks.get(seed).millis())))
                .isEqualTo(marks.get(seed - 1));
        assertThat(parsed.before(Instant.EPOCH)).isEqualTo(Mark.START);
        var thinned = LogMarks.parse(parsed.thinned()).marks();
        assertThat(thinned).hasSize(174).containsAll(marks.subList(100, 200)).contains(marks.getFirst());
        assertThat(marks).containsSubsequence(thinned);
    }
}
