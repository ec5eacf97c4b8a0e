package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.protocol.StandbyMode;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A master that takes another one for the leader, which does not answer. */
class StandbyTest {
    private static final String UNKNOWN = "may or may not have taken effect";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private ServerSocket leader;
    private int port;
    private volatile String address;

    @BeforeEach
    void listen() throws Exception {
        leader = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        address = "127.0.0.1:" + leader.getLocalPort();
        var standby = new Standby(vertx, () -> false, () -> Optional.of(address), Optional.empty());
        var router = Router.router(vertx);
        router.route().handler(context -> {
            if (!standby.divert(context, StandbyMode.FORWARD)) {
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
            } catch (java.io.IOException closed) {
                throw new AssertionError(closed);
            }
        });

        // when
        var answer = send(to("/v2/apps").POST(BodyPublishers.ofString("{}")));

        // then
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains(UNKNOWN);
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
