package io.moorage.master.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.MoveProtocol.Side;
import io.moorage.testing.Await;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A relay between real WebSockets. The test supplies the heartbeat intervals. */
@Tag("slow")
class MoveRelayTest {
    private final Vertx vertx = Vertx.vertx();
    private final WebSocketClient client = vertx.createWebSocketClient();
    private final MoveRelay relay = new MoveRelay();
    private final int port = vertx.createHttpServer()
            .webSocketHandler(socket -> relay.join(Side.valueOf(socket.query()), socket))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();

    private record End(WebSocket socket, BlockingQueue<Buffer> received) {
        void send(byte type, String text) {
            socket.writeBinaryMessage(Buffer.buffer().appendByte(type).appendString(text));
        }

        String next(byte type) throws InterruptedException {
            while (true) {
                var message = Objects.requireNonNull(received.poll(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
                if (message.getByte(0) == type) {
                    return message.getString(1, message.length());
                }
            }
        }

        /** Returns once the relay has received the heartbeat. */
        void beat() {
            var pong = new CompletableFuture<Buffer>();
            socket.pongHandler(pong::complete);
            send(MoveProtocol.HEARTBEAT, "");
            socket.writePing(Buffer.buffer());
            pong.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldSurviveALongPauseAndDeliverTheLastMessageBeforeADisconnect() throws Exception {
        var source = join(Side.SOURCE);
        var target = join(Side.TARGET);
        source.next(MoveProtocol.PAIRED);
        for (int i = 0; i < 2 * MoveRelay.PAIRING_INTERVALS_MAX; i++) {
            relay.tick();
            if (i % 5 == 0) {
                source.beat();
                target.beat();
            }
        }

        target.send(MoveProtocol.DATA, "confirmed");
        target.socket().close();

        source.next(MoveProtocol.HEARTBEAT);
        assertThat(source.next(MoveProtocol.DATA)).isEqualTo("confirmed");
        assertThat(source.next(MoveProtocol.ERROR)).isEqualTo("the target disconnected");
    }

    @Test
    void shouldReportASilentAgent() throws Exception {
        var source = join(Side.SOURCE);
        join(Side.TARGET).next(MoveProtocol.PAIRED);
        for (int i = 0; i <= MoveProtocol.SILENT_INTERVALS_MAX; i++) {
            source.beat();
            relay.tick();
        }

        assertThat(source.next(MoveProtocol.ERROR)).isEqualTo("the target stopped responding");
    }

    @Test
    void shouldNotWaitForeverForTheOtherAgent() throws Exception {
        for (int i = 0; i <= MoveRelay.PAIRING_INTERVALS_MAX; i++) {
            relay.tick();
        }

        assertThat(join(Side.TARGET).next(MoveProtocol.ERROR)).isEqualTo("the other agent did not connect");
    }

    @Test
    void shouldNotContinueAStreamWithARestartedAgent() throws Exception {
        var source = join(Side.SOURCE);
        join(Side.TARGET).next(MoveProtocol.PAIRED);

        assertThat(join(Side.TARGET).next(MoveProtocol.ERROR)).contains("a second time");
        assertThat(source.next(MoveProtocol.ERROR)).contains("a second time");
    }

    @Test
    void shouldLimitWhatItBuffersForAnAgentThatDoesNotRead() throws Exception {
        var source = join(Side.SOURCE);
        join(Side.TARGET).socket().pause();
        source.next(MoveProtocol.PAIRED);
        var payload = "x".repeat(MoveProtocol.PAYLOAD_BYTES_MAX);

        for (int i = 0; i < 500 && source.received().isEmpty(); i++) {
            source.send(MoveProtocol.DATA, payload);
        }

        assertThat(source.next(MoveProtocol.ERROR)).contains("flow control window");
    }

    private End join(Side side) {
        var received = new LinkedBlockingQueue<Buffer>();
        return new End(
                client.webSocket()
                        .binaryMessageHandler(received::add)
                        .connect(port, "127.0.0.1", "/?" + side)
                        .await(),
                received);
    }
}
