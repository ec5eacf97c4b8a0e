package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JsonClientTest {
    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void shouldSkipAnUnavailableMasterAndFollowARedirectWithALargeBody() throws Exception {
        var body = "x".repeat(Response.TEXT_BYTES_MAX + 1);

        var reply = send(master(503, "") + "," + master(307, master(409, "")), body);

        assertThat(reply.status).isEqualTo(409);
        assertThat(reply.body).isEqualTo(body);
    }

    @Test
    void shouldFailWithTheCauseIfNoMasterDecides() {
        assertThatIOException().isThrownBy(() -> send(master(503, ""), "{}")).withMessageContaining("HTTP 503");
    }

    private static JsonClient.Reply send(String masters, String body) throws IOException {
        return new JsonClient(masters, Optional.empty(), Duration.ZERO).send("POST", "/route", body);
    }

    /** Starts a server that echoes each request with this status. */
    private String master(int status, String leader) throws IOException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/route", call -> {
                    try (call) {
                        var body = call.getRequestBody().readAllBytes();
                        call.getResponseHeaders().add("Location", "//" + leader + "/route");
                        call.sendResponseHeaders(status, body.length);
                        call.getResponseBody().write(body);
                    }
                });
        servers.add(server);
        server.start();
        return "127.0.0.1:" + server.getAddress().getPort();
    }
}
