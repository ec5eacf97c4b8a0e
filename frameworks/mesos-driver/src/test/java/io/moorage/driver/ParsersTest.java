package io.moorage.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses, HTTP responses and protobuf fields. These tests open no connections. */
class ParsersTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a | http://a:5050",
                "master@a:1 | http://a:1",
                "http://a:1/ , [::1]:2 | http://a:1 http://[::1]:2",
                "https://a:1,b:2 | https://a:1 https://b:2"
            })
    void shouldParseAddressesDirectlyAndFromAFile(String master, String expected, @TempDir Path directory)
            throws IOException {
        var file = Files.writeString(directory.resolve("master"), master + "\n");

        assertThat(MasterAddresses.parse(master, false))
                .isEqualTo(MasterAddresses.parse("file://" + file, false))
                .extracting(uri -> uri.getScheme() + "://" + uri.getAuthority())
                .containsExactly(expected.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a:b", "a:0", "a:65536", "a:1,", "a b", "ftp://a", "local"})
    void shouldRejectInvalidAddresses(String master) {
        assertThatThrownBy(() -> MasterAddresses.parse(master, false)).hasMessageContaining("HOST:PORT");
    }

    @Test
    void shouldKeepTlsAfterARedirect() throws IOException {
        assertThat(MasterAddresses.redirect(URI.create("https://a:1"), "http://b:2"))
                .hasScheme("https");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldReadRecordsWhereverChunksEnd(int seed) throws IOException {
        var random = new Random(seed);
        var records = Stream.generate(() -> randomBytes(random)).limit(50).toList();
        var body = records.stream()
                .map(bytes -> bytes.length + "\n" + new String(bytes, ISO_8859_1))
                .collect(Collectors.joining());
        var wire = new StringBuilder(OK + "transfer-encoding: chunked\r\n\r\n");
        for (int at = 0; at < body.length(); ) {
            int size = Math.min(random.nextInt(1, 40), body.length() - at);
            wire.append(Integer.toHexString(size) + "\r\n" + body.substring(at, at + size) + "\r\n");
            at += size;
        }

        var response = response(wire + "0\r\n\r\n");

        for (var expected : records) {
            assertThat(response.nextRecord()).isEqualTo(expected);
        }
        assertThatThrownBy(response::nextRecord).isInstanceOf(EOFException.class);
    }

    @Test
    void shouldRejectMalformedAndOversizedResponses() {
        Map.of(
                        "hello\n",
                        "not HTTP",
                        OK + "\r\nx\n",
                        "invalid length",
                        OK + "\r\n5\nab",
                        "within an event",
                        OK + "\r\n" + (Response.RECORD_BYTES_MAX + 1) + "\n",
                        "not between",
                        OK + "a: b\r\n".repeat(Response.HEADERS_MAX + 1),
                        "headers",
                        "x".repeat(Response.TEXT_BYTES_MAX + 1),
                        "longer than")
                .forEach((wire, message) -> assertThatThrownBy(
                                () -> response(wire).nextRecord())
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(message));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldReadWrittenFieldsAndRejectTruncatedOnes(int seed) {
        var random = new Random(seed);
        for (int field = 1; field < 100; field++) {
            long number = random.nextLong() >>> random.nextInt(64);
            byte[] bytes = randomBytes(random);

            byte[] message = new ProtoWriter()
                    .number(field, number)
                    .bytes(field + 1, bytes)
                    .toByteArray();

            assertThat(new ProtoFields(message).number(field)).isEqualTo(number);
            assertThat(new ProtoFields(message).bytes(field + 1)).isEqualTo(bytes);
            assertThatThrownBy(() -> new ProtoFields(Arrays.copyOf(message, message.length - 1)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static byte[] randomBytes(Random random) {
        byte[] bytes = new byte[random.nextInt(300)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static Response response(String wire) throws IOException {
        return new Response(new ByteArrayInputStream(wire.getBytes(ISO_8859_1)));
    }
}
