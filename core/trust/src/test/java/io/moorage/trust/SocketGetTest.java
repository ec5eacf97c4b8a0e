package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SocketGetTest {
    private final List<Integer> clientPorts = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    SocketGetTest() throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                clientPorts.add(exchange.getRemoteAddress().getPort());
                var path = exchange.getRequestURI().getPath();
                var body = (exchange.getRequestURI().getQuery()
                                + exchange.getRequestHeaders().getFirst("X-Name"))
                        .repeat(path.equals("/long") ? 100_000 : 1)
                        .getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("X-Moor-Size", "7");
                exchange.sendResponseHeaders(
                        path.equals("/missing") ? 404 : 200, path.equals("/long") ? 0 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void shouldReadEveryFormOfResponseOverOneConnection() throws IOException {
        var missing = get("/missing?%C3%A9");

        assertThat(MasterTransport.text(missing)).isEqualTo("éx");
        assertThat(missing.getResponseCode()).isEqualTo(404);
        assertThat(missing.getHeaderFieldLong("x-moor-size", 0)).isEqualTo(7);
        assertThat(MasterTransport.text(get("/long?a"))).isEqualTo("ax".repeat(100_000));
        assertThat(MasterTransport.text(get("/short?b"))).isEqualTo("bx");
        assertThat(Set.copyOf(clientPorts)).hasSize(1);
    }

    @Test
    void shouldNotTakeTheRestOfAnAbandonedResponseForTheNext() throws IOException {
        try (var in = get("/long?a").getInputStream()) {
            assertThat(in.read()).isEqualTo('a');
        }

        assertThat(MasterTransport.text(get("/short?b"))).isEqualTo("bx");
    }

    @Test
    void shouldKeepAValueFromAddingAHeader() {
        assertThatIllegalArgumentException().isThrownBy(() -> get("/").setRequestProperty("A", "b\r\nC: d"));
    }

    /** The rule: a body is whole or an error, wherever the connection ends, and whatever a byte is replaced with. */
    @Test
    void shouldReportABodyThatIsCutShort() throws IOException {
        var chunks = "2;x=y\r\nab\r\nA\r\n0123456789\r\n0\r\nT: v\r\n\r\n";
        var chunked = Map.of("transfer-encoding", "chunked");
        assertThat(read(chunks, chunked)).isEqualTo("ab0123456789");
        assertThat(read("abc", Map.of())).isEqualTo("abc");
        assertThatIOException().isThrownBy(() -> read("abc", Map.of("content-length", "4")));

        var random = new Random(1);
        for (int length = 0; length < chunks.length(); length++) {
            var start = chunks.substring(0, length);
            assertThatIOException().as(start).isThrownBy(() -> read(start, chunked));
            assertThatIOException().as(start).isThrownBy(() -> read(start + "-z\0".charAt(random.nextInt(3)), chunked));
        }
    }

    private static String read(String wire, Map<String, String> headers) throws IOException {
        try (var body = new HttpBody(
                new ByteArrayInputStream(wire.getBytes(StandardCharsets.UTF_8)), 200, headers, any -> {})) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private SocketGet get(String path) {
        var get = new SocketGet(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path), null);
        get.setRequestProperty("X-Name", "x");
        return get;
    }
}
