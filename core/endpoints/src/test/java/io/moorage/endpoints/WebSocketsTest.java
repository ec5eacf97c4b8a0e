package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WebSocketsTest {
    private static final String UPGRADE = """
            GET / HTTP/1.1\r
            Host: master\r
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            \r
            """;

    @Test
    void shouldEndTheConnectionOfAPeerThatDoesNotRead() throws Exception {
        // given
        var vertx = Vertx.vertx();
        var closed = new CompletableFuture<Boolean>();
        try {
            var server = vertx.createHttpServer()
                    .requestHandler(request -> request.toWebSocket().onSuccess(socket -> {
                        socket.closeHandler(nothing -> closed.complete(true));
                        socket.writeBinaryMessage(Buffer.buffer(new byte[16 << 20]));
                        socket.close();
                        WebSockets.abort(socket);
                    }))
                    .listen(0, "127.0.0.1")
                    .await();

            // when
            try (var peer = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
                peer.getOutputStream().write(UPGRADE.getBytes(StandardCharsets.US_ASCII));

                // then
                assertThat(closed).succeedsWithin(Duration.ofSeconds(60));
            }
        } finally {
            vertx.close().await();
        }
    }
}
