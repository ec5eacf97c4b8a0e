package io.moorage.replay.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.rehearsal.Histories;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryFileTest {
    private final History history = new Histories(1)
            .terms("{'gang': 'ä\\n', 'after': ['x']}")
            .using(1)
            .launchedAt(2)
            .job("ml", 2, 1, 1, 60)
            .build();

    @TempDir
    private Path directory;

    private Path written(String name) throws IOException {
        HistoryFile.write(history, directory.resolve(name));
        return directory.resolve(name);
    }

    @Test
    void shouldReadWhatItWroteAlsoAfterAnEditorSavedIt() throws IOException {
        var text = Files.readString(written("plain")).replace("\n", "\r\n\r\n");
        var files = List.of(
                written("plain"),
                written("packed.gz"),
                Files.writeString(directory.resolve("bom"), "\ufeff" + text),
                Files.writeString(directory.resolve("wide"), text, StandardCharsets.UTF_16));

        assertThat(files).allMatch(HistoryFile::matches).map(HistoryFile::read).containsOnly(history);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "outcome"            | "result"             | Line 3 .* Unknown field 'result'.*
            "submitted":1.0      | "submitted":-1       | Line 3 .* 'submitted' must be from 0.*
            "submitted":1.0      | "submitted":3        | Line 3 .* must not precede.*
            "role":"ml"          | "role":"m l"         | Line 3 .*
            "type":"agent"       | "type":"pool"        | Line 2 .* 'type' must be.*
            "tasks":2            | "tasks":3            | .* 2 tasks, but its first line counts 2 and 3.*
            "moorageHistory":1   | "moorageHistory":2   | Line 1 .* later release.*
            "cpus":4.0           | "cpus":4,"cpus":5    | Line 2 .* JSON.*
            """)
    void shouldNameTheLineOfAMistake(String right, String wrong, String message) throws IOException {
        var file = written("file");
        Files.writeString(file, Files.readString(file).replace(right, wrong));

        assertThatThrownBy(() -> HistoryFile.read(file)).hasMessageMatching(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2", "0.3", "0.4"})
    void shouldReadAnExportThatNamesTheDefaultsOfItsCluster(String release) throws IOException {
        var traits = new Traits(Map.of("burst", Duration.ofMillis(8200)));
        var written = new History(history.header(), history.changes(), history.tasks(), traits);
        var file = directory.resolve("file");
        HistoryFile.write(written, file);
        var older = Files.readString(file)
                .replace("\"allocator\":", "\"defaults\":\"" + release + "\",\"allocator\":")
                .replace("\"bootMillis.", "\"clusterDefaults\":\"0.3+0.4\",\"bootMillis.");
        assertThat(older).contains("\"defaults\"", "\"clusterDefaults\"");

        assertThat(HistoryFile.read(Files.writeString(file, older))).isEqualTo(written);
    }

    @Test
    void shouldStopAtTheLimitsOfALineAndOfTheText() throws IOException {
        var file = Files.writeString(directory.resolve("file"), "{" + " ".repeat(TextLines.LINE_CHARS_MAX));
        assertThatThrownBy(() -> HistoryFile.read(file))
                .hasMessageContaining("line 1 is longer than the limit of 8 MiB");
        try (var lines = TextLines.open(file, 1 << 20)) {
            assertThatThrownBy(lines::next).hasMessageContaining("limit of 1 MiB of text");
        }
    }

    @Test
    void shouldStopBeforeTheRecordsFillTheHeap() throws IOException {
        try (var lines = new TextLines(new StringReader("a\n\nb\n"), 100, 1000)) {
            assertThat(lines.next()).contains("a");
            assertThat(lines.next()).contains("");
            assertThatThrownBy(lines::next).hasMessageContaining("memory limit");
        }
    }

    /** The rule: a file that is cut or has lost a byte gives a history with all its tasks, or a message. */
    @Test
    void shouldNeverLoseATaskSilently() throws IOException {
        var random = new Random(1);
        int rejected = 0;
        for (int i = 0; i < 600; i++) {
            var file = written(i % 2 == 0 ? "file" : "file.gz");
            var bytes = Files.readAllBytes(file);
            int at = random.nextInt(bytes.length - 1);
            System.arraycopy(bytes, at + 1, bytes, at, bytes.length - at - 1);
            Files.write(file, Arrays.copyOf(bytes, random.nextBoolean() ? at : bytes.length - 1));
            try {
                assertThat(HistoryFile.read(file).tasks()).as("round %d", i).hasSize(2);
            } catch (ReplayException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(500);
    }
}
