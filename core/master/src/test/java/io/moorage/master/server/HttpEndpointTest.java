package io.moorage.master.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endpoints.LargeBody;
import io.moorage.master.loop.Published;
import io.moorage.testing.Await;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.MasterTrust;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpEndpointTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }

    @Test
    void shouldServeConnectionsOnAsManyEventLoopsAsThereAreProcessors() throws Exception {
        // given
        int processors = Runtime.getRuntime().availableProcessors();
        var router = Router.router(vertx);
        router.get("/").handler(context -> context.end(Thread.currentThread().getName()));
        int port = HttpEndpoint.open(vertx, HttpConfig.on("127.0.0.1", 0), router, Optional.empty())
                .port();

        // when
        var threads = new HashSet<String>();
        for (int i = 0; i < processors; i++) {
            threads.add(askOnANewConnection(port));
        }

        // then
        assertThat(threads).hasSize(processors);
    }

    @Test
    void shouldAnswerHundredsOfRequestsThatArePipelinedBehindASlowOne() throws Exception {
        // given
        var router = Router.router(vertx);
        router.get("/slow").handler(context -> vertx.runOnContext(later -> context.end()));
        router.get("/").handler(context -> context.end());
        int port = HttpEndpoint.open(vertx, HttpConfig.on("127.0.0.1", 0), router, Optional.empty())
                .port();
        var slow = "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n";
        var quick = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
        var last = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

        // when
        String responses;
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(((slow + quick.repeat(299)).repeat(3) + last).getBytes(US_ASCII));
            responses = new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }

        // then
        assertThat(responses.lines().filter("HTTP/1.1 200 OK"::equals).count()).isEqualTo(901);
    }

    @Test
    void shouldStopReadingPipelinedRequestsWhileAResponseIsOutstanding() throws Exception {
        // given
        var channel = new CompletableFuture<Channel>();
        var router = Router.router(vertx);
        router.get("/")
                .handler(context ->
                        channel.complete(((ConnectionBase) context.request().connection())
                                .channelHandlerContext()
                                .channel()));
        int port = HttpEndpoint.open(vertx, HttpConfig.on("127.0.0.1", 0), router, Optional.empty())
                .port();

        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            // when
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".repeat(200).getBytes(US_ASCII));

            // then
            var open = channel.get(60, TimeUnit.SECONDS);
            Await.eventually("the server stops reading", () -> !open.config().isAutoRead());
            assertThat(open.isOpen()).isTrue();
        }
    }

    @Test
    @Tag("scenarios")
    void shouldGiveEverybodyTheSameBodyOverTlsHoweverManyAskAtOnce(@TempDir Path folder) throws Exception {
        // given
        var bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        var body = SharedRendering.render(Published.NOTHING, (published, out) -> out.write(bytes), 0);
        var router = Router.router(vertx);
        router.get("/").handler(context -> LargeBody.end(context.request(), body));
        var trust = new MasterTrust(ClusterSecret.create(folder.resolve("secret")), List.of(), InstantSource.system());
        int port = HttpEndpoint.open(vertx, HttpConfig.on("127.0.0.1", 0), router, Optional.of(trust))
                .port();
        var client = vertx.createHttpClient(
                new HttpClientOptions().setSsl(true).setTrustAll(true).setVerifyHost(false));

        // when
        int requests = Boolean.getBoolean("moorage.test.full") ? 40 : 10;
        var answers = IntStream.range(0, requests)
                .mapToObj(i -> client.request(HttpMethod.GET, port, "127.0.0.1", "/")
                        .compose(HttpClientRequest::send)
                        .compose(HttpClientResponse::body)
                        .map(answer -> Arrays.equals(answer.getBytes(), bytes)))
                .toList();

        // then
        for (var answer : answers) {
            assertThat(answer.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    private static String askOnANewConnection(int port) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
