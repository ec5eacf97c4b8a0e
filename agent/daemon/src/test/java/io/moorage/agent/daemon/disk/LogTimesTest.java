package io.moorage.agent.daemon.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.endpoints.LogMarks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTimesTest {
    @TempDir
    private Path runs;

    private Instant now = Instant.EPOCH;

    @Test
    void shouldMarkChangesOutsideOfEverySandboxAndStayWithinOneRead() throws IOException {
        var group = runs.resolve("group");
        var member = Files.createDirectories(group.resolve("containers/member"));
        var times = new LogTimes(() -> now);
        for (var text : List.of("", "a", "a", "ab")) {
            now = now.plusSeconds(1);
            Files.writeString(member.resolve("stderr"), text);
            times.record(List.of(member.toString()));
        }
        assertThat(LogTimes.file(member)).hasParentRaw(runs).hasContent("1000 0 0\n+1000\n2000 0 1\n+1000\n4000 0 2\n");

        Files.writeString(LogTimes.file(member), "4000 0 2\n".repeat(LogMarks.BYTES_MAX / 9 + 1));
        Files.writeString(member.resolve("stdout"), "c");
        times.record(List.of(member.toString()));
        assertThat(Files.readString(LogTimes.file(member)))
                .hasSizeLessThan(LogMarks.BYTES_MAX)
                .endsWith("4000 1 2\n");

        LogTimes.delete(group);
        assertThat(LogTimes.file(member)).doesNotExist();
    }

    @Test
    void shouldDateATaskThatEndsBetweenTwoRounds() throws IOException {
        var sandbox = Files.createDirectory(runs.resolve("short"));
        now = now.plusSeconds(1);
        var times = new LogTimes(() -> now);
        times.launching(sandbox.toString());
        write(sandbox, 1, "done\n");

        times.record(List.of());

        assertThat(precision(sandbox, 5)).hasSeconds(1);
        Files.delete(sandbox.resolve("stdout"));
        Files.delete(sandbox);
        LogTimes.delete(sandbox);
        times.record(List.of());
        assertThat(runs).isEmptyDirectory();
    }

    @Test
    void shouldNotDateTheOutputOfADowntimeAsNew() throws IOException {
        var sandbox = Files.createDirectory(runs.resolve("task"));
        write(sandbox, 1, "a\n");
        new LogTimes(() -> now).record(List.of(sandbox.toString()));
        now = now.plusSeconds(600);
        var times = new LogTimes(() -> now);
        times.recovered(sandbox.toString());
        times.update(sandbox);

        // Docker's output is copied only after the agent has started.
        write(sandbox, 2, "b\n");
        times.update(sandbox);
        now = now.plusSeconds(5);
        times.update(sandbox);
        write(sandbox, 1, "c\n");
        times.update(sandbox);

        assertThat(precision(sandbox, 2)).isZero();
        assertThat(precision(sandbox, 4)).hasSeconds(602);
        assertThat(precision(sandbox, 6)).hasSeconds(1);
    }

    private void write(Path sandbox, int afterSeconds, String text) throws IOException {
        now = now.plusSeconds(afterSeconds);
        Files.writeString(sandbox.resolve("stdout"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static Duration precision(Path sandbox, long end) throws IOException {
        return LogMarks.parse(Files.readString(LogTimes.file(sandbox)))
                .timeOf("stdout", end)
                .orElseThrow()
                .precision();
    }

    @Test
    void shouldTrimOnlyWhatIsArchived() throws IOException {
        int unit = TaskLog.TRIM_UNIT_BYTES;
        var log = new TaskLog(Files.writeString(runs.resolve("stdout"), "1234567\n".repeat(unit)));

        assertThat(log.trimTo(unit, wanted -> 0)).isFalse();
        assertThat(log.keptBytes()).isEqualTo(8L * unit);
        assertThat(log.trimTo(unit, wanted -> 3L * unit)).isFalse();
        assertThat(TaskLog.firstOffset(runs, List.of("stdout"))).isBetween(2L * unit, 3L * unit);
        assertThat(log.trimTo(unit, wanted -> wanted)).isTrue();
        assertThat(log.keptBytes()).isEqualTo(2L * unit);
    }

    @Test
    void shouldArchiveNoFileThatHasAnotherName() throws IOException {
        var outside = Files.writeString(runs.resolve("outside"), "private");
        try (var own = SparseFile.openUnshared(outside)) {
            assertThat(own.size()).isEqualTo(7);
        }

        for (var link : List.of(
                Files.createSymbolicLink(runs.resolve("stdout"), outside),
                Files.createLink(runs.resolve("stderr"), outside))) {
            assertThatThrownBy(() -> SparseFile.openUnshared(link))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(Files.isSymbolicLink(link) ? "not a regular file" : "link");
        }
    }
}
