package io.moorage.benchmarks.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.replay.trace.JobList;
import io.moorage.replay.trace.JobList.Job;
import io.moorage.replay.trace.SwfReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwfReaderTest {
    @TempDir
    Path directory;

    @Test
    void shouldSortJobsAndSkipThoseThatCannotRun() throws IOException {
        var list = read("\ufeff; MaxNodes: 2\r\n;MaxProcs: 8\r\n\r\n"
                + line("60", "0", "-1", "4")
                + line("5", "9.6", "8", "2")
                + line("7", "-1", "1", "1")
                + line("8", "10", "-1", "-1")
                + line("9", "10", "9", "9"));

        assertThat(list).isEqualTo(new JobList(8, List.of(new Job(5, 10, 8), new Job(60, 1, 4)), 3));
    }

    @ParameterizedTest
    @CsvSource({"-1, 60", "0, 60", "59, 60", "3600, 3600", "2147483647, 315359999"})
    void shouldTakeTheRequestedTimeAsALimitThatTheJobDoesNotExceed(String requested, long limit) throws IOException {
        var list = read("1 0 -1 60 4 -1 -1 -1 %s -1 1 -1 -1 -1 0 -1 -1 -1".formatted(requested));

        assertThat(list.jobs()).containsExactly(new Job(0, 60, 4, limit));
    }

    @Test
    void shouldTakeTheSizeFromTheNodesOrTheLargestJob() throws IOException {
        var job = line("0", "1", "6", "-1");

        assertThat(read("; MaxNodes: 16\n" + job).processors()).isEqualTo(16);
        assertThat(read("; MaxNodes: 2\n" + job).processors()).isEqualTo(6);
        assertThat(read("; MaxProcs: -1\n" + job).processors()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1 0 -1 5 4 | Line 2 must have 18 values",
                "1 -2 -1 5 4 -1 -1 -1 -1 -1 1 -1 -1 -1 0 -1 -1 -1 | Line 2: the submit time (column 2) must be -1 or",
                "1 0 -1 1,5 4 -1 -1 -1 -1 -1 1 -1 -1 -1 0 -1 -1 -1 | got '1,5'",
                "1 0 -1 5 10000001 -1 -1 -1 -1 -1 1 -1 -1 -1 0 -1 -1 -1 | from 0 to 10000000",
                "1 0 -1 5 4 -1 -1 -1 1h -1 1 -1 -1 -1 0 -1 -1 -1 | Line 2: the requested time (column 9) must be",
                "; MaxProcs: many | Line 2: MaxProcs must be",
                "; no jobs | It has no job"
            })
    void shouldNameTheLineOfAnInvalidValue(String line, String message) {
        assertThatThrownBy(() -> read("; Version: 2\n" + line))
                .isInstanceOfSatisfying(
                        FailedException.class, e -> assertThat(e.why()).contains(message));
    }

    @Test
    void shouldReadWhatWasWrittenAndReadOrRejectADamagedCopy() throws IOException {
        var noise = ";\n\r -.e9x,";
        int rejected = 0;
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var list = JobReplayTest.generated(seed, 16, 3);
            var text = new StringBuilder("; MaxProcs: 16\n");
            list.jobs()
                    .forEach(job ->
                            text.append(line("" + job.submit(), "" + job.seconds(), "" + job.processors(), "-1")));
            assertThat(read(text.toString())).as("seed %d", seed).isEqualTo(list);

            text.setCharAt(random.nextInt(text.length()), noise.charAt(random.nextInt(noise.length())));
            try {
                var damaged = read(text.toString());
                assertThat(damaged.jobs())
                        .as("seed %d", seed)
                        .allMatch(job -> job.seconds() > 0 && job.processors() <= damaged.processors());
            } catch (FailedException e) {
                assertThat(e.what()).contains("jobs.swf");
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1, 199);
    }

    private static String line(String submit, String seconds, String allocated, String requested) {
        return " 1\t%s  -1 %s %s -1 -1 %s -1 -1 1 -1 -1 -1 0 -1 -1 -1\n"
                .formatted(submit, seconds, allocated, requested);
    }

    private JobList read(String text) throws IOException {
        return SwfReader.read(Files.writeString(directory.resolve("jobs.swf"), text));
    }
}
