package io.moorage.cli.tasks.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.cli.client.FilePart;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteFileTest {
    private final StringBuilder content = new StringBuilder("abc\n".repeat(200_000));
    private int trimmed;
    private final RemoteFile file = (offset, length) -> {
        int from = (int) Math.max(offset, trimmed);
        var data = content.substring(from, Math.min(content.length(), from + length));
        return new FilePart(from, content.length(), Blob.of(data.getBytes(UTF_8)));
    };

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 200_000, 300_000})
    void shouldReadTheLastLines(int lines) throws IOException {
        assertThat(tail(lines)).isEqualTo("abc\n".repeat(Math.min(lines, 200_000)));
    }

    @Test
    void shouldCountAnUnterminatedLine() throws IOException {
        content.append("end");

        assertThat(tail(2)).isEqualTo("abc\nend");
    }

    @Test
    void shouldMarkTrimmedOutputOnlyIfItWasRequested() throws IOException {
        trimmed = 799_992;

        assertThat(tail(1)).isEqualTo("abc\n");
        assertThat(tail(3)).isEqualTo("[moorage: 799992 bytes of output were trimmed]\nabc\nabc\n");
    }

    @Test
    void shouldNotChaseAGrowingFile() throws IOException {
        var stream = file.from(0);
        content.append("later\n");

        assertThat(stream.readAllBytes()).hasSize(800_000);
    }

    private String tail(int lines) throws IOException {
        return new String(file.from(file.offsetOfLast(lines)).readAllBytes(), UTF_8);
    }
}
