package io.moorage.cli.tasks.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.cli.client.FilePart;
import io.moorage.cli.client.FileStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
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

    @ParameterizedTest
    @ValueSource(ints = {1_025, 2_000, 70_000})
    void shouldContinueAfterEachBrokenConnection(int bytesPerConnection) throws IOException {
        for (int i = 0; i < content.length(); i += 997) {
            content.setCharAt(i, (char) ('A' + i % 26));
        }
        content.setLength(RemoteFile.PART_BYTES + 150 * Math.min(3_000, bytesPerConnection - 1_024));

        assertThat(breaking(bytesPerConnection, () -> {}).from(0))
                .hasBinaryContent(content.toString().getBytes(UTF_8));
    }

    @Test
    void shouldNotJoinTwoVersionsOfAFile() {
        var replaced = breaking(70_000, () -> content.replace(0, content.length(), "x".repeat(content.length())));

        assertThatThrownBy(() -> replaced.from(0).readAllBytes())
                .hasMessage("the file changed while it was being read");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500, 1_024})
    void shouldNotJoinTwoVersionsIfTheFirstNewConnectionBreaksToo(int bytes) {
        var brief = breaking(bytes, () -> content.replace(0, content.length(), "x".repeat(content.length())));
        var connections = new ArrayDeque<>(List.of(brief));
        var replaced = opening((offset, end) ->
                Objects.requireNonNullElse(connections.poll(), file).open(offset, end));

        assertThatThrownBy(() -> replaced.from(0).readAllBytes())
                .hasMessage("the file changed while it was being read");
    }

    @Test
    void shouldReadPiecesThatEndAtFixedOffsets() {
        var pieces = opening((offset, end) -> FileStream.of(file.read(offset, (int) (65_536 - offset % 65_536))));

        assertThat(pieces.from(0)).hasBinaryContent(content.toString().getBytes(UTF_8));
    }

    @Test
    void shouldNotPassAPartForTheWhole() {
        assertThatThrownBy(() -> breaking(0, () -> {}).from(0).readAllBytes())
                .hasMessageContaining("breaks again and again");

        var stream = file.from(0);
        content.setLength(300_000);
        assertThatThrownBy(stream::readAllBytes).hasMessageContaining("became shorter");
    }

    @Test
    void shouldMarkOutputThatIsTrimmedDuringABreak() throws IOException {
        var text = new String(breaking(70_000, () -> trimmed = 799_996).from(0).readAllBytes(), UTF_8);

        assertThat(text).endsWith("bytes of output were trimmed]\nabc\n");
    }

    /** Returns the file behind connections that each break after some bytes. */
    private RemoteFile breaking(int bytes, Runnable atBreak) {
        return new RemoteFile() {
            @Override
            public FilePart read(long offset, int length) {
                return file.read(offset, length);
            }

            @Override
            public FileStream open(long offset, long end) {
                var part = FileStream.of(file.read(offset, bytes));
                return new FileStream(part.offset(), part.size(), new FilterInputStream(part.data()) {
                    @Override
                    public int read(byte[] target, int from, int length) throws IOException {
                        if (in.available() == 0) {
                            atBreak.run();
                            throw new IOException("Connection reset");
                        }
                        return in.read(target, from, length);
                    }
                });
            }
        };
    }

    private RemoteFile opening(BiFunction<Long, Long, FileStream> opener) {
        return new RemoteFile() {
            @Override
            public FilePart read(long offset, int length) {
                return file.read(offset, length);
            }

            @Override
            public FileStream open(long offset, long end) {
                return opener.apply(offset, end);
            }
        };
    }

    private String tail(int lines) throws IOException {
        return new String(file.from(file.offsetOfLast(lines)).readAllBytes(), UTF_8);
    }
}
