package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.moorage.api.PluginId;
import io.moorage.api.cluster.RelayMark;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.master.outbound.OutboundHttp;
import io.moorage.master.zipped.RelayPlugin;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams, outbound requests, metrics and {@code javax.*} of a zipped plugin, over real sockets. */
@Timeout(180)
class PluginIoTest {
    @TempDir
    private Path data;

    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void shouldPerformIoInProcess() throws IOException {
        exercise(false);
    }

    @Test
    @Tag("system")
    void shouldPerformIoOutOfProcess() throws IOException {
        exercise(true);
    }

    @Test
    void shouldAllowNoDestinationByDefault() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var outbound = new OutboundHttp(List::of)) {
            var url = "http://127.0.0.1:" + server.getLocalPort();
            var failed =
                    (IoEvent.HttpFailed) outbound.send(new PluginId("relay"), IoCall.SendHttp.get("id", url + "/key"))
                            .join();

            assertThat(failed.cause()).isEqualTo(IoEvent.FailureCause.NOT_ALLOWED);
            assertThat(failed.message()).endsWith("'allow-http': relay=" + url);
        }
    }

    private void exercise(boolean outOfProcess) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
        server.createContext("/", this::serve);
        server.start();
        var origin = "http://127.0.0.1:" + server.getAddress().getPort();
        PluginZips.of("relay", RelayPlugin.class).writeTo(data.resolve("bundled/relay.zip"));
        var plugins = new MasterConfig.Plugins(List.of(data.resolve("bundled")), Map.of(), Map.of());
        var allowed = Map.of("allow-http", "relay=" + origin + "/hook");
        try (var master = RunningMaster.start(
                RunningMaster.config(data, Map.of()).withPlugins(plugins).withSettings(allowed))) {
            restart(master, outOfProcess);
            assertThat(master.get("/relay?metric=a%22b").body()).isEqualTo("java.xml");
            assertThat(master.get("/metrics/prometheus").body())
                    .contains("moorage_plugin_relay_depth{plugin=\"relay\",queue=\"a\\\"b\"} 3.0\n");
            assertThat(master.get("/relay?subscribe=once").body()).isEqualTo("event: once\ndata: a\ndata: b\n\n");
            try (var lines = master.send(
                            HttpRequest.newBuilder(master.uri("/relay?subscribe=result")),
                            HttpResponse.BodyHandlers.ofLines())
                    .body()) {
                var results = lines.filter(line -> line.startsWith("data: "))
                        .map(line -> line.substring(6))
                        .iterator();
                checkOutbound(master, origin, results);
                checkClosing(master, results);
                master.get("/relay?" + ("&send=" + origin + "/hook/stalled").repeat(IoCall.SendHttp.IN_FLIGHT_MAX + 1));
                assertThat(results.next()).isEqualTo("TOO_MANY");

                restart(master, false);
                assertThatThrownBy(results::next).isInstanceOf(UncheckedIOException.class);
                assertThat(master.get("/metrics/prometheus").body()).doesNotContain("relay_depth");
            }
        } finally {
            server.stop(0);
        }
    }

    private void checkOutbound(RunningMaster master, String origin, Iterator<String> results) {
        Map.of(
                        "/hook",
                        "200 ping",
                        "/hook/moved",
                        "302 ping",
                        "/hook/large",
                        "TOO_LARGE",
                        "/hook/stalled&timeout=PT0.2S",
                        "TIMEOUT",
                        "/private",
                        "NOT_ALLOWED",
                        "/hook/%20",
                        "INVALID")
                .forEach((path, expected) -> {
                    master.get("/relay?send=" + origin + path);
                    assertThat(results.next()).as(path).isEqualTo(expected);
                });
        assertThat(received).contains("/hook").doesNotContain("/private");
    }

    private static void checkClosing(RunningMaster master, Iterator<String> results) throws IOException {
        subscribe(master).close();
        assertThat(results.next()).isEqualTo("DISCONNECTED");
        try (var slow = subscribe(master)) {
            for (int i = 0; i < 16; i++) {
                master.get("/relay?bulk=1000000");
            }
            assertThat(results.next()).isEqualTo("TOO_SLOW");
            assertThat(slow.getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .isLessThan(13_000_000);
        }
    }

    private static Socket subscribe(RunningMaster master) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), master.port());
        socket.setSoTimeout(30_000);
        socket.getOutputStream()
                .write("GET /relay?subscribe=bulk HTTP/1.1\r\nHost: localhost\r\n\r\n"
                        .getBytes(StandardCharsets.UTF_8));
        assertThat(socket.getInputStream().readNBytes(12))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("HTTP/1.1 200");
        return socket;
    }

    private static void restart(RunningMaster master, boolean outOfProcess) {
        var response = master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/plugins/relay/restart"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"out_of_process\":%b}".formatted(outOfProcess))));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void serve(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath();
        assertThat(exchange.getRequestHeaders().getFirst(RelayMark.HEADER)).isEqualTo(RelayMark.HEADER_VALUE);
        received.add(path);
        var body = exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().set("Location", "/private");
        exchange.sendResponseHeaders(path.endsWith("moved") ? 302 : 200, 0);
        exchange.getResponseBody().write(path.endsWith("large") ? new byte[IoCall.BODY_BYTES_MAX + 1] : body);
        exchange.getResponseBody().flush();
        if (!path.endsWith("stalled")) {
            exchange.close();
        }
    }
}
