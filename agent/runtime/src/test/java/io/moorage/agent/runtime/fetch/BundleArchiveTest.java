package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.bundle.BundleEntry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BundleArchiveTest {
    private final BundleArchive archive = new BundleArchive(List.of("inputs/build"));

    @Test
    void shouldConvertFilesAndInnerLinks() throws IOException {
        var name = "é".repeat(100);
        var tar = new TarArchiveInputStream(
                new ByteArrayInputStream(convert(bundle(name + ", d/up -> ../" + name))), "UTF-8");

        assertThat(tar.getNextEntry())
                .extracting(TarArchiveEntry::getName, TarArchiveEntry::getMode)
                .containsExactly(name, 0755);
        assertThat(tar.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("content");
        assertThat(tar.getNextEntry().getLinkName()).isEqualTo("../" + name);
        assertThat(tar.getNextEntry()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ../x                     | not inside
            /x                       | not inside
            a//b                     | not inside
            stdout                   | reserved
            .moorage-exit/x          | reserved
            l -> /tmp                | leads out
            l -> ..                  | leads out
            d/l -> ../..             | leads out
            d/l -> .., m -> d/l/..   | leads out
            d/l -> .., d/l/m -> ..   | through a link
            l -> x, l                | through a link
            inputs -> .              | inputs
            inputs/build/l -> ..     | inputs
            """)
    void shouldRejectWhatCouldLeaveTheSandbox(String entries, String cause) {
        assertThatThrownBy(() -> convert(bundle(entries)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void shouldNotFollowTheLinksOfAnEarlierBundle() throws IOException {
        archive.convert(
                new ByteArrayInputStream(bundle("d/up -> ..")), Optional.of("first"), OutputStream.nullOutputStream());

        assertThatThrownBy(() -> convert(bundle("first/d/up/out -> ../../.."))).hasMessageContaining("through a link");
        for (var destination : List.of("first/d/up", "first/d/up/x", "..", "/tmp", "stdout")) {
            assertThatThrownBy(() -> archive.checkDestination(destination))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "link -> target"})
    void shouldRejectAnEntryThatIsTruncatedAnywhere(String entry) {
        var whole = bundle(entry);
        IntStream.range(1, whole.length)
                .forEach(length -> assertThatThrownBy(() -> convert(Arrays.copyOf(whole, length)))
                        .isInstanceOf(EOFException.class));
    }

    @Test
    void shouldLimitTheLinks() {
        var links = IntStream.rangeClosed(0, BundleEntry.LINKS_MAX)
                .mapToObj(number -> number + " -> x")
                .collect(Collectors.joining(", "));

        assertThatThrownBy(() -> convert(bundle(links))).hasMessageContaining("more than 10000 links");
    }

    private byte[] convert(byte[] bundle) throws IOException {
        var out = new ByteArrayOutputStream();
        archive.convert(new ByteArrayInputStream(bundle), Optional.empty(), out);
        return out.toByteArray();
    }

    /** Encodes by hand, because {@link BundleEntry} rejects invalid paths. */
    private static byte[] bundle(String entries) {
        var out = new ByteArrayOutputStream();
        for (var entry : entries.split(", ", -1)) {
            var words = entry.split(" -> ", -1);
            var path = words[0].getBytes(StandardCharsets.UTF_8);
            var content = (words.length == 1 ? "content" : words[1]).getBytes(StandardCharsets.UTF_8);
            out.writeBytes(ByteBuffer.allocate(11 + path.length + content.length)
                    .put((byte) (words.length == 1 ? 'x' : 'l'))
                    .putShort((short) path.length)
                    .put(path)
                    .putLong(content.length)
                    .put(content)
                    .array());
        }
        return out.toByteArray();
    }
}
