package io.moorage.flink.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lease against a server on loopback that sends scripted statuses. */
class LeaseTest {
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final List<Long> sequences = new CopyOnWriteArrayList<>();
    private final CompletableFuture<String> lost = new CompletableFuture<>();
    private volatile int leaseSeconds = 600;
    private volatile int otherwise = 200;
    private HttpServer server;
    private Task task;

    @BeforeEach
    void start(@TempDir Path access) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var request = Json.tree(Masters.text(exchange.getRequestBody()));
            request.optional("sequence").ifPresent(number -> sequences.add(number.asLong()));
            var scripted = request.has("sequence") || request.has("acquire") ? statuses.poll() : null;
            var body = Json.write(
                            Map.of("leaseSeconds", leaseSeconds, "records", Map.of("old", "1"), "message", "scripted"))
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(scripted == null ? otherwise : scripted, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        Files.writeString(access.resolve("token"), "token");
        Files.writeString(
                access.resolve("masters"),
                "http://127.0.0.1:" + server.getAddress().getPort());
        task = new Task(new Masters(access), "engine", "task");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void shouldRepeatAWriteWithItsNumberUntilItsResultIsKnown() throws IOException {
        statuses.addAll(List.of(409, 200, 503, 401, 200, 413));
        var lease = Lease.acquire(task, lost::complete);

        Thread.currentThread().interrupt();
        lease.write(Map.of("new", "2"), List.of("old"));

        assertThat(Thread.interrupted()).isTrue();
        assertThatThrownBy(() -> lease.put("large", "3")).isInstanceOf(RejectedException.class);
        assertThat(sequences).containsExactly(1L, 1L, 1L, 2L);
        assertThat(lease.keys("")).containsExactly("new");
        assertThat(lost).isNotDone();
    }

    @Test
    void shouldGiveUpWhenAnotherTaskLeads() throws IOException {
        statuses.addAll(List.of(200, 409));
        var lease = Lease.acquire(task, lost::complete);

        assertThatThrownBy(() -> lease.put("key", "value")).isInstanceOf(IllegalStateException.class);
        assertThat(lost).isCompletedWithValue("scripted");
        assertThat(lease.get("key")).isEmpty();
    }

    @Test
    void shouldGiveUpWhenNoMasterRenews() throws Exception {
        leaseSeconds = 1;
        otherwise = 503;
        statuses.add(200);
        var lease = Lease.acquire(task, lost::complete);

        assertThat(lost.get(1, TimeUnit.MINUTES)).contains("for 1 s");
        assertThat(lease.isValid()).isFalse();
    }
}
