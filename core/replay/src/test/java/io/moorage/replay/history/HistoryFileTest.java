package io.moorage.replay.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.rehearsal.Histories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
            "tasks":2            | "tasks":3            | .* 2 tasks, but its first line counts 1 and 3.*
            "moorageHistory":1   | "moorageHistory":2   | Line 1 .* later release.*
            "cpus":4.0           | "cpus":4,"cpus":5    | Line 2 .* JSON.*
            """)
    void shouldNameTheLineOfAMistake(String right, String wrong, String message) throws IOException {
        var file = written("file");
        Files.writeString(file, Files.readString(file).replace(right, wrong));

        assertThatThrownBy(() -> HistoryFile.read(file)).hasMessageMatching(message);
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
