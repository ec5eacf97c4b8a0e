package io.moorage.master.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.moorage.api.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.exception.AcmeException;

/** The errors that Pebble cannot produce. {@code AutomaticHttpsTest} has complete orders. */
class AcmeClientTest {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String url = "http://127.0.0.1:" + server.getAddress().getPort();
    private final FakeAccount account = new FakeAccount();

    private static final class FakeAccount implements AcmeClient.AccountKey {
        boolean discarded;

        @Override
        public KeyPair get() {
            return AcmeClient.newKey();
        }

        @Override
        public void discard() {
            discarded = true;
        }
    }

    AcmeClientTest() throws IOException {
        server.createContext(
                "/",
                exchange -> respond(
                        exchange,
                        200,
                        "application/json",
                        "{'newNonce':'%1$s/nonce','newAccount':'%1$s/account','newOrder':'%1$s/order'}"
                                .formatted(url)));
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "/order, 429, rateLimited, false, false",
        "/order, 503, serverInternal, true, false",
        "/account, 429, rateLimited, true, false",
        "/account, 403, unauthorized, true, true",
        "/order, 403, unauthorized, false, false"
    })
    void shouldKeepRetryAfterAndDiscardOnlyARejectedAccount(
            String path, int status, String type, boolean allHosts, boolean discarded) throws Exception {
        server.createContext(path, exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "Tue, 1 Jan 2030 00:00:00 GMT");
            respond(
                    exchange,
                    status,
                    "application/problem+json",
                    "{'type':'urn:ietf:params:acme:error:%s','detail':'not now'}".formatted(type));
        });
        var client = new AcmeClient(
                new AcmeConfig(URI.create(url + "/"), Optional.empty(), List.of(), List.of(), Optional.empty()),
                new AcmeChallenges(System::nanoTime));

        assertThat(client.order("a.test", Role.DEFAULT, account))
                .isEqualTo(
                        new AcmeClient.Failed("not now", Optional.of(Instant.parse("2030-01-01T00:00:00Z")), allHosts));
        assertThat(account.discarded).isEqualTo(discarded);
    }

    @Test
    @Timeout(60)
    void shouldGiveUpOnAResponseThatNeverEnds() {
        server.createContext("/stalled", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        try (var transport = new AcmeTransport(List.of(), Duration.ofSeconds(1))) {
            assertThatThrownBy(new Session(URI.create(url + "/stalled"), transport)::getMetadata)
                    .isInstanceOfAny(AcmeException.class, UncheckedIOException.class);
            assertThat(transport.timedOut()).isTrue();
        }
    }

    private void respond(HttpExchange exchange, int status, String type, String body) throws IOException {
        try (exchange) {
            Map.of("Content-Type", type, "Replay-Nonce", "abcd", "Location", url + "/1")
                    .forEach(exchange.getResponseHeaders()::add);
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        }
    }
}
