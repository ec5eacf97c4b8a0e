package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.engine.registry.PauseWatch;
import io.moorage.protocol.StandbyMode;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A master that takes another one for the leader, which does not answer. */
class StandbyTest {
    private static final String UNKNOWN = "may or may not have taken effect";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final AtomicLong nanos = new AtomicLong();
    private final LateWrites late = new LateWrites(nanos::get);
    private final List<String> served = new CopyOnWriteArrayList<>();
    private volatile boolean leads;
    private ServerSocket leader;
    private int port;
    private volatile String address;

    @BeforeEach
    void listen() throws Exception {
        leader = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        address = "127.0.0.1:" + leader.getLocalPort();
        var standby = new Standby(vertx, () -> leads, () -> Optional.of(address), Optional.empty(), late);
        var router = Router.router(vertx);
        router.route().handler(late::dropAbandoned);
        router.route().handler(context -> {
            if (!standby.divert(context, StandbyMode.FORWARD)) {
                served.add(context.request().path());
                context.response().end("itself");
            }
        });
        port = HttpEndpoint.open(vertx, HttpConfig.on("127.0.0.1", 0), router, Optional.empty())
                .port();
    }

    @AfterEach
    void close() throws Exception {
        leader.close();
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s".formatted(port, path)));
    }

    @Test
    void shouldSayThatNothingIsDoneWhereTheLeaderIsNotReached() throws Exception {
        // given
        leader.close();

        // when
        var answer = send(to("/v2/apps").POST(BodyPublishers.ofString("{}")));

        // then
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.headers().firstValue("retry-after")).contains("1");
        assertThat(answer.body()).contains("Cannot reach the leading master").doesNotContain(UNKNOWN);
    }

    @Test
    void shouldSayThatNobodyKnowsWhereTheLeaderIsLostWhileItIsAsked() throws Exception {
        // given
        Thread.ofVirtual().start(() -> {
            try (var connection = leader.accept()) {
                var read = connection.getInputStream().read();
                assertThat(read).isNotNegative();
            } catch (IOException closed) {
                throw new AssertionError(closed);
            }
        });

        // when
        var answer = send(to("/v2/apps").POST(BodyPublishers.ofString("{}")));

        // then
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains(UNKNOWN).doesNotContain("repeatAfterMillis");
    }

    @Test
    void shouldForwardNoWriteUntilItHasCaughtUpWithAPause() throws Exception {
        // given
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(4));

        // when
        var rejected = send(to("/v2/apps").POST(BodyPublishers.ofString("{}")));

        // then
        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.body())
                .contains("this master was paused", "\"repeatAfterMillis\":500")
                .doesNotContain(UNKNOWN);

        // and when
        for (int i = 0; i < 20; i++) {
            nanos.addAndGet(PauseWatch.TICK.toNanos());
            late.tick();
        }
        try (var unused = post("/later")) {
            // then
            assertThat(firstRequestAtTheLeader()).startsWith("POST /later");
        }
    }

    @Test
    void shouldForwardTheInterimResponsesOfASlowRequestAndThenItsStatus() throws Exception {
        // given
        var work = Promise.<Void>promise();
        var router = Router.router(vertx);
        router.route().handler(context -> {
            InterimResponses.sendDuring(work.future(), vertx, context.request(), Duration.ofMillis(5));
            work.future()
                    .onSuccess(done -> context.response().setStatusCode(409).end());
        });
        address = "127.0.0.1:"
                + HttpEndpoint.open(vertx, HttpConfig.on("127.0.0.1", 0), router, Optional.empty())
                        .port();

        // when
        try (var socket = post("/slow")) {
            socket.setSoTimeout(10_000);
            var statuses = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> line.startsWith("HTTP/"))
                    .iterator();

            // then
            assertThat(List.of(statuses.next(), statuses.next())).containsOnly("HTTP/1.1 100 Continue");
            work.complete();
            assertThat(Stream.generate(statuses::next)
                            .filter(line -> !line.contains(" 100 "))
                            .findFirst())
                    .contains("HTTP/1.1 409 Conflict");
        }
    }

    @Test
    void shouldForwardReadsRightAfterAPause() throws Exception {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(4));

        var unused = client.sendAsync(to("/v2/apps").build(), BodyHandlers.discarding());

        assertThat(firstRequestAtTheLeader()).startsWith("GET /v2/apps");
    }

    @Test
    void shouldDropOnlyTheAbandonedWritesOfAPausedLeader() throws Exception {
        // given
        leads = true;
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(4));

        // when a client stops waiting, and the master closes that connection
        try (var abandoned = post("/abandoned")) {
            abandoned.shutdownOutput();
            assertThat(abandoned.getInputStream().read()).isNegative();
        }
        send(to("/awaited").POST(BodyPublishers.ofString("{}")));

        // then
        assertThat(served).containsExactly("/awaited");
    }

    @Test
    void shouldResetTheConnectionOfAForwardedWriteWhenItsClientGoes() throws Exception {
        try (var caller = post("/v2/apps");
                var connection = leader.accept()) {
            connection.setSoTimeout(20_000);
            assertThat(connection.getInputStream().read()).isNotNegative();

            caller.shutdownOutput();

            // Only a reset discards what the network has not delivered yet.
            assertThatThrownBy(connection.getInputStream()::readAllBytes).hasMessageContaining("reset");
        }
    }

    private Socket post(String path) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        socket.getOutputStream()
                .write("POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{}"
                        .formatted(path)
                        .getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Skips the connections that the standby closed without a request. */
    private String firstRequestAtTheLeader() throws IOException {
        leader.setSoTimeout(20_000);
        while (true) {
            try (var connection = leader.accept()) {
                var start = connection.getInputStream().readNBytes(20);
                if (start.length > 0) {
                    return new String(start, StandardCharsets.US_ASCII);
                }
            }
        }
    }

    @Test
    void shouldPassNothingOnThatAnotherMasterPassedOn() throws Exception {
        // when
        var answer = send(to("/v2/apps").header("x-moor-forwarded", "1"));

        // then
        assertThat(answer.body()).isEqualTo("itself");
    }

    @Test
    void shouldAbortAForwardedRequestWhenAnotherMasterIsElected() throws Exception {
        // given a leader that received a request and does not respond
        var response = client.sendAsync(
                to("/v2/apps").POST(BodyPublishers.ofString("{}")).build(), BodyHandlers.ofString());
        try (var connection = leader.accept()) {
            assertThat(connection.getInputStream().read()).isNotNegative();

            // when
            address = "127.0.0.1:" + port;

            // then
            assertThat(response.get(20, TimeUnit.SECONDS).statusCode()).isEqualTo(503);
            assertThat(response.get().body()).contains(UNKNOWN);
        }
    }
}
