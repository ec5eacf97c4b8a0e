package io.moorage.content.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ModelSource;
import io.moorage.content.model.ModelTransport.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads from a CDN that serves only bounded ranges. Its bodies have a length but no content. */
class LargeFilesTest {
    private static final long GIB = 1L << 30;
    private static final long SIZE = 465 * GIB + 7;

    private final List<String> ranges = new ArrayList<>();
    private int open;

    @ParameterizedTest
    @ValueSource(longs = {SIZE, -1})
    void shouldDownloadAFileOfAKnownOrUnknownSizeInRanges(long listed) throws IOException {
        try (var response = open(this::cdn, listed, 0)) {
            assertThat(response.header("Content-Length")).hasValue(Long.toString(SIZE));
            assertThat(length(response)).isEqualTo(SIZE);
        }

        assertThat(ranges).hasSize(466).startsWith("bytes=0-1073741823", "bytes=1073741824-2147483647");
        assertThat(open).isZero();
    }

    @Test
    void shouldResumeWithABoundedRange() throws IOException {
        try (var response = open(this::cdn, SIZE, SIZE - GIB - 5)) {
            assertThat(length(response)).isEqualTo(GIB + 5);
        }

        assertThat(ranges).hasSize(2);
    }

    @Test
    void shouldPassOnTheWholeFileOfAServerWithoutRanges() throws IOException {
        try (var response = open((url, headers) -> response(200, "", SIZE), SIZE, 5)) {
            assertThat(response.status()).isEqualTo(200);
            assertThat(length(response)).isEqualTo(SIZE);
        }
    }

    @Test
    void shouldFailTheAttemptIfALaterRangeIsWrongOrEmpty() throws IOException {
        var range = "bytes 0-%d/%d".formatted(GIB - 1, SIZE);
        try (var wrong = open((url, headers) -> response(206, range, GIB), SIZE, 0);
                var empty = open((url, headers) -> response(206, range, 0), SIZE, 0)) {
            assertThatThrownBy(() -> length(wrong)).hasMessageContaining("from byte " + GIB);
            assertThatThrownBy(() -> length(empty)).hasMessageContaining("empty range");
        }

        assertThat(open).isZero();
    }

    @Test
    void shouldNotExplainABadRequestAsAPrivateModel() {
        assertThatThrownBy(() -> open((url, headers) -> response(400, "", 0), SIZE, 0))
                .hasMessageContaining("status 400")
                .hasMessageNotContaining("private");
    }

    private static Response open(ModelTransport transport, long listed, long offset) throws IOException {
        var endpoint = "https://hub.test";
        var source = new ModelSource(
                "hf://org/model", "a".repeat(40), List.of(), List.of(), Optional.of(endpoint), Optional.empty());
        return ModelRepository.of(source, Optional.empty(), Optional.empty(), transport)
                .open(new ModelFile("a", listed, URI.create(endpoint + "/a"), ModelFile.Check.SHA256, ""), offset);
    }

    private Response cdn(URI url, Map<String, String> headers) {
        assertThat(url).hasHost("hub.test");
        var range = headers.getOrDefault("Range", "");
        if (!range.matches("bytes=\\d+-\\d+")) {
            return response(400, "", 0);
        }
        ranges.add(range);
        var bounds = range.split("[=-]", -1);
        long first = Long.parseLong(bounds[1]);
        long last = Math.min(Long.parseLong(bounds[2]), SIZE - 1);
        return response(206, "bytes %d-%d/%d".formatted(first, last, SIZE), last - first + 1);
    }

    private Response response(int status, String range, long bytes) {
        var body = new InputStream() {
            private long left = bytes;

            @Override
            public int read() {
                return read(new byte[1], 0, 1) < 0 ? -1 : 0;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                int count = (int) Math.min(length, left);
                left -= count;
                return count == 0 ? -1 : count;
            }
        };
        open++;
        return new Response(
                status, name -> Optional.of(range).filter(any -> name.equals("Content-Range")), body, () -> open--);
    }

    private static long length(Response response) throws IOException {
        var buffer = new byte[1 << 20];
        long length = 0;
        for (int count; (count = response.body().read(buffer)) >= 0; ) {
            length += count;
        }
        return length;
    }
}
