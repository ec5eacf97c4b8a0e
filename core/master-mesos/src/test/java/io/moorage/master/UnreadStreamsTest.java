package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UnreadStreamsTest {
    private static final String LIMIT = "moorage.streams.unreadMaxBytes";
    private static final int LABEL_BYTES = 60_000;

    /** Together they exceed the kernel's buffers. */
    private static final int FRAMEWORKS = 150;

    private static final String FRAMEWORK = """
            {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "root", "name": "large",
                "labels": {"labels": [{"key": "a", "value": "%s"}]}}}}""".formatted("x".repeat(LABEL_BYTES));

    @AfterEach
    void clearLimit() {
        System.clearProperty(LIMIT);
    }

    @Test
    void shouldDisconnectOnlyTheStreamThatLeftItsStateUnread(@TempDir Path data) throws IOException {
        // given
        System.setProperty(LIMIT, "1000");
        try (var master = RunningMaster.start(data, Map.of());
                var stalled = new Socket()) {
            var frameworks = IntStream.range(0, FRAMEWORKS)
                    .mapToObj(i -> MesosFramework.subscribe(master.port(), Encoding.JSON, FRAMEWORK))
                    .toList();
            frameworks.forEach(MesosFramework::awaitId);
            try (var reading = MesosOperator.subscribe(master, Encoding.JSON)) {
                assertThat(reading.next().toString().length()).isGreaterThan(FRAMEWORKS * LABEL_BYTES);
                Await.until("the heartbeat after the state arrives", () -> !reading.heard.isEmpty());
                stalled.setReceiveBufferSize(4096);
                stalled.setSoTimeout(20_000);
                stalled.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), master.port()));
                stalled.getOutputStream()
                        .write(("POST /api/v1 HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                                        + "Content-Length: 20\r\n\r\n{\"type\":\"SUBSCRIBE\"}")
                                .getBytes(StandardCharsets.US_ASCII));
                assertThat(stalled.getInputStream().readNBytes(12)).asString().endsWith("200");

                // when
                var waiting = IntStream.range(0, 3)
                        .mapToObj(i -> CompletableFuture.supplyAsync(
                                () -> firstEventOfNewStream(master), Thread::startVirtualThread))
                        .toList();

                // then
                assertThat(waiting)
                        .allSatisfy(first ->
                                assertThat(first).succeedsWithin(Await.TIMEOUT).isEqualTo("SUBSCRIBED"));
                assertThat(stalled.getInputStream().readNBytes(FRAMEWORKS * LABEL_BYTES).length)
                        .isLessThan(FRAMEWORKS * LABEL_BYTES);
                frameworks.getFirst().close();
                assertThat(MesosOperator.type(reading.next())).startsWith("FRAMEWORK_");
            } finally {
                frameworks.forEach(MesosFramework::close);
            }
        }
    }

    private static String firstEventOfNewStream(RunningMaster master) {
        try (var stream = MesosOperator.subscribe(master, Encoding.JSON)) {
            return MesosOperator.type(stream.next());
        }
    }
}
