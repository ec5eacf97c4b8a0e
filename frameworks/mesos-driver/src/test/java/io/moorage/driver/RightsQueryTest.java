package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.mesos.Protos.Credential;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RightsQueryTest {
    private static final String LOGIN = "Basic YW5uOnRva2Vu";
    private static final Duration LONG = Duration.ofMinutes(1);

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void shouldWaitForAnElection() throws Exception {
        assertThat(fetch(master(503, 200), LONG)).contains(LOGIN);
    }

    @Test
    void shouldPreferAMasterThatHasTheRoute() throws Exception {
        assertThat(fetch(master(404) + "," + master(200), LONG)).contains(LOGIN);
    }

    @Test
    void shouldReturnNothingIfTheRequestIsRejected() throws Exception {
        assertThat(fetch(master(404), LONG)).isEmpty();
        assertThat(fetch(master(503) + "," + master(404), LONG)).isEmpty();
        assertThat(fetch(master(401) + "," + master(401), LONG)).isEmpty();
    }

    @Test
    void shouldNotTrustOneMasterThatDoesNotKnowTheTokenWhileAnotherIsUnavailable() throws Exception {
        assertThat(fetch(master(401, 401) + "," + master(503, 200), LONG)).contains(LOGIN);
    }

    @Test
    void shouldFailWithTheCauseIfNoMasterDecides() {
        assertThatIOException()
                .isThrownBy(() -> fetch(master(503), Duration.ZERO))
                .withMessageContaining("HTTP 503");
    }

    private static Optional<String> fetch(String master, Duration timeout) throws Exception {
        return RightsQuery.fetch(
                master,
                Credential.newBuilder().setPrincipal("ann").setSecret("token").build(),
                timeout);
    }

    /** Starts a server that responds with these statuses in turn, and with the request's credential as the body. */
    private String master(Integer... statuses) throws IOException {
        var remaining = new ArrayDeque<>(List.of(statuses));
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var server = HttpServer.create(address, 0, RightsQuery.PATH, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(remaining.remove(), 0);
                exchange.getResponseBody()
                        .write(exchange.getRequestHeaders()
                                .getFirst("Authorization")
                                .getBytes(UTF_8));
            }
        });
        servers.add(server);
        server.start();
        return "127.0.0.1:" + server.getAddress().getPort();
    }
}
