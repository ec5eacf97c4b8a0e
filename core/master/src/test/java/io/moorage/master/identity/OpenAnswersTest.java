package io.moorage.master.identity;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OpenAnswersTest {
    private static final String POST = "POST / HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 2\r\n\r\n";
    private static final String GET = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

    private final Vertx vertx = Vertx.vertx();
    private final OpenAnswers answers = new OpenAnswers();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldDeliverTheResultOfAChangeThatRevokesItsOwnToken() throws IOException {
        assertThat(exchange(POST + "{}", context -> afterBody(context, () -> revokeThenRespond(context))))
                .startsWith("HTTP/1.1 200")
                .endsWith("result");
    }

    @Test
    void shouldDeliverTheResultOfAChangeWithoutABody() throws IOException {
        var logout = POST.replace("Content-Length: 2", "Content-Length: 0");

        assertThat(exchange(logout, context -> vertx.runOnContext(nothing -> revokeThenRespond(context))))
                .endsWith("result");
    }

    @Test
    void shouldCloseAChangeThatIsStillBeingSent() throws IOException {
        assertThat(exchange(POST + "{", this::revokeThenRespond)).isEmpty();
    }

    @Test
    void shouldCloseAWaitingRead() throws IOException {
        assertThat(exchange(GET, context -> afterBody(context, () -> revokeThenRespond(context))))
                .isEmpty();
    }

    @Test
    void shouldCloseAStreamThatAPostOpened() throws IOException {
        Consumer<RoutingContext> stream = context -> afterBody(context, () -> {
            context.response().setChunked(true).write("event");
            revokeThenRespond(context);
        });

        assertThat(exchange(POST + "{}", stream)).contains("event").doesNotContain("result");
    }

    @Test
    void shouldKeepAConnectionWhoseResponseEndedDuringTheCheck() throws IOException {
        var keepAlive = "GET /first HTTP/1.1\r\nHost: a\r\n\r\n";
        Consumer<RoutingContext> route = context -> {
            if (context.normalizedPath().equals("/first")) {
                answers.endUnless(token -> false);
                context.response().end("first");
            } else {
                respondLater(context);
            }
        };

        assertThat(exchange(keepAlive + GET, route)).contains("first").endsWith("result");
    }

    private void afterBody(RoutingContext context, Runnable next) {
        context.request().endHandler(ended -> vertx.runOnContext(nothing -> next.run()));
    }

    private void revokeThenRespond(RoutingContext context) {
        answers.endUnless(token -> false);
        respondLater(context);
    }

    /** Runs after any close that the check has queued. */
    private void respondLater(RoutingContext context) {
        vertx.runOnContext(nothing -> context.response().end("result"));
    }

    /** Returns everything that the server sends until it closes the connection. */
    private String exchange(String request, Consumer<RoutingContext> route) throws IOException {
        var router = Router.router(vertx);
        router.route().handler(context -> {
            answers.opened("token", context);
            route.accept(context);
        });
        var server = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await();
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
