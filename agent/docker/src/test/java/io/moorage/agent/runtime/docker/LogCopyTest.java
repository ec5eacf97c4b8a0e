package io.moorage.agent.runtime.docker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogCopyTest {
    private static final int RETAINED_BYTES = 1 << 20;

    @TempDir
    private Path directory;

    private final List<LogEntry> log = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 20, 50, 200})
    void shouldCopyInterleavedPartsOfLongLinesOnce(int partsPerLine) throws IOException {
        var random = new Random(partsPerLine);
        var expected = List.of(new StringBuilder(), new StringBuilder());
        long[] lineStarts = {1, 2};
        for (int now = 3; now < 5_000; now++) {
            int stream = random.nextInt(2);
            if (random.nextInt(partsPerLine) == 0) {
                lineStarts[stream] = now;
            }
            log(stream == 1, lineStarts[stream], now + "\n");
            expected.get(stream).append(now).append('\n');
            if (random.nextInt(60) == 0) {
                copy();
            }
        }

        assertThat(copy()).isEqualTo(expected.get(0).toString());
        assertThat(directory.resolve("stderr")).hasContent(expected.get(1).toString());
    }

    @Test
    void shouldCutOffOutputWrittenAheadOfThePosition() throws IOException {
        log(false, 1, "a\n");
        copy();
        Files.writeString(directory.resolve("stdout"), "b\n", StandardOpenOption.APPEND);
        log(false, 2, "b\n");

        assertThat(copy()).isEqualTo("a\nb\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "b", "b\n"})
    void shouldEndALongLineWithOneNewline(String lastPart) throws IOException {
        var firstPart = "a".repeat(16 << 10);
        log(false, 1, firstPart);
        copy();
        log(false, 1, lastPart);

        assertThat(copy()).isEqualTo(firstPart + lastPart.strip() + "\n");
    }

    @Test
    void shouldCopyOnceAfterTheClockWasSetBack() throws IOException {
        log(false, 100, "a\n");
        copy();
        log(false, 1, "b\n");
        copy();
        log(false, 2, "c\n");

        assertThat(copy()).isEqualTo("a\nb\nc\n");
    }

    @Test
    void shouldMarkDiscardedEntriesOnce() throws IOException {
        log(false, 1, "a\n");
        copy();
        log.clear();
        log(false, 3, "c\n");
        copy();

        assertThat(copy()).isEqualTo("a\n[moorage: " + LogCopy.GAP + "]\nc\n");
    }

    @Test
    void shouldMarkALogThatWasFullAtTheFirstRead() throws IOException {
        log(false, 1, "a".repeat(RETAINED_BYTES));
        copy();

        assertThat(copy()).containsOnlyOnce("\n[moorage: earlier output may be missing");
    }

    @Test
    void shouldResumeFromAPositionThatNamesNoStream() throws IOException {
        log(false, 1, "a\n");
        log(true, 2, "b\n");
        copy();
        var position = directory.resolve("position");
        Files.write(position, Arrays.copyOf(Files.readAllBytes(position), 52));
        log(false, 3, "c\n");

        assertThat(copy()).isEqualTo("a\nc\n");
        assertThat(directory.resolve("stderr")).hasContent("b");
    }

    private void log(boolean stderr, long second, String text) {
        log.add(new LogEntry(stderr, Instant.ofEpochSecond(second), UTF_8.encode(text)));
    }

    /** Reopens the files as a restarted agent does, and returns stdout. */
    private String copy() throws IOException {
        try (var files = LogFiles.open(directory, directory.resolve("position"))) {
            new LogCopy(this::last, files, RETAINED_BYTES).catchUp();
        }
        return Files.readString(directory.resolve("stdout"));
    }

    private LogCopy.Entries last(int tail) {
        var entries = log.listIterator(tail == LogCopy.ALL ? 0 : Math.max(0, log.size() - tail));
        return new LogCopy.Entries() {
            @Override
            public Optional<LogEntry> next() {
                return entries.hasNext() ? Optional.of(entries.next()) : Optional.empty();
            }

            @Override
            public void close() {}
        };
    }
}
