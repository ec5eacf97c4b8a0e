package io.moorage.cli.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.cli.client.FilePart;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.endpoints.LogMarks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MergedLogsTest {
    @Test
    void shouldOrderWholeLinesByTheirMarks() {
        var files = Map.of("stdout", "skipped\none\nthrée\nfive", "stderr", "two\r\nfour\n");
        var lines = new ArrayList<String>();
        var merged = new MergedLogs(
                log -> (offset, length) -> {
                    var bytes = files.get(log).getBytes(StandardCharsets.UTF_8);
                    return new FilePart(offset, bytes.length, Blob.of(Arrays.copyOfRange(bytes, (int) offset, (int)
                            Math.min(bytes.length, offset + 2))));
                },
                log -> log.equals("stdout") ? 8 : 0,
                (log, line, end) -> lines.add(log + " " + line));

        merged.read(LogMarks.parse("1 8 0\n2 16 5\n3 19 10\n"));

        assertThat(lines).containsExactly("stdout one", "stderr two", "stdout thrée", "stderr four");
        assertThat(merged.rest("stdout")).isEqualTo(new MergedLogs.Rest("five", 23));
    }

    @Test
    void shouldPassOnlyColorsToATerminal() {
        assertThat(ControlCharacters.escapeExceptStyles("\u001b[31mred\u001b]0;title\u0007\u001b[2J \\u001b[8m"))
                .isEqualTo("\u001b[31mred\\u001B]0;title\\u0007\\u001B[2J \\u001b[8m\u001b[0m");
    }
}
