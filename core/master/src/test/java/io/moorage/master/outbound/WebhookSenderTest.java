package io.moorage.master.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.cluster.RelayMark;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.WebhookGrant;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.master.identity.LaunchPolicyReader;
import io.moorage.trust.outbound.AddressGuard;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deliveries to a server on loopback. Names are resolved by a fake, and other addresses only reach the guard. */
class WebhookSenderTest {

    private static final PluginId PLUGIN = new PluginId("cron");

    private final List<String> received = new CopyOnWriteArrayList<>();
    private LaunchPolicy policy = LaunchPolicy.NONE;
    private HttpServer server;
    private String origin;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            assertThat(exchange.getRequestHeaders().getFirst(RelayMark.HEADER)).isEqualTo(RelayMark.HEADER_VALUE);
            received.add(String.join(
                    " ",
                    exchange.getRequestHeaders().getFirst("Host"),
                    exchange.getRequestURI().toString(),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        origin = "hooks.invalid:" + server.getAddress().getPort();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void shouldConnectToTheCheckedAddressWhileThePolicyGrantsIt() {
        policy = LaunchPolicyReader.read(
                "{\"notify\": {\"red\": [\"http://hooks.invalid:*/a\", \"http://127.0.0.1:*\"]}}");
        assertThat(send("red/dev", Optional.of("hook")))
                .isInstanceOfSatisfying(
                        IoEvent.HttpResponded.class,
                        result -> assertThat(result.response().status()).isEqualTo(204));
        assertThat(send("blue", Optional.empty()).toString()).contains("NOT_ALLOWED");

        policy = LaunchPolicyReader.read(
                "{\"roles\": {\"red\": {\"webhooks\": [\"*\"]}}, \"default\": {\"unrestricted\": true}}");
        assertThat(send("red", Optional.empty()).toString()).contains("NOT_ALLOWED");
        assertThat(send("blue", Optional.empty()).toString()).contains("NOT_ALLOWED");
        assertThat(received).containsExactly(origin + " /a/token?b=1 {}");
    }

    @Test
    void shouldNotRevealASecretUrlInAnyError() {
        var errors = new ArrayList<String>();
        for (var granted : List.of("", "\"http://hooks.invalid:*\"")) {
            policy = LaunchPolicyReader.read("{\"notify\": {\"*\": [%s]}}".formatted(granted));
            errors.add(send("red", Optional.of("hook")).toString());
        }

        assertThat(errors)
                .allSatisfy(error ->
                        assertThat(error).contains("NOT_ALLOWED", "secret").doesNotContain("hooks.invalid", "token"));
        assertThat(errors.getLast()).contains("loopback");
        assertThat(received).isEmpty();
    }

    @Test
    void shouldApplyTheFlagOnlyToRequestsThatAskForIt() {
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        try (var outbound = outbound(List.of(AllowedDestination.parse("cron=" + url)))) {
            var results = Stream.of(true, false)
                    .map(flag -> outbound.send(
                                    PLUGIN,
                                    IoCall.SendHttp.postJson("id", url, "{}")
                                            .asWebhook(new WebhookGrant(Role.DEFAULT, Optional.empty(), flag)))
                            .join());

            assertThat(results.toList())
                    .hasExactlyElementsOfTypes(IoEvent.HttpResponded.class, IoEvent.HttpFailed.class);
            assertThat(outbound.allowedFor(PLUGIN)).isEqualTo(url);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "203.0.113.9, https://*.invalid, true",
        "127.0.0.2, https://127.*, false",
        "0.0.0.0, https://localhost, false",
        "::1, https://localhost, true",
        "::1, https://[::1], true",
        "::ffff:127.0.0.1, https://hooks.invalid, false",
        "169.254.7.7, https://hooks.invalid, false",
        "fe80::7, https://hooks.invalid, false",
        "198.51.100.7, https://hooks.invalid, false",
        "198.51.100.7, https://198.51.100.7:8443, false",
        "198.51.100.7, https://198.51.100.7, true"
    })
    void shouldAllowAnInternalAddressOnlyIfAGrantNamesIt(String address, String grant, boolean allowed)
            throws IOException {
        assertThat(guard(address)
                        .allowed(
                                URI.create("https://hooks.invalid/a"),
                                List.of(UrlPattern.parse(grant).orElseThrow())))
                .hasSize(allowed ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "{\"red\": [\"*\"]}", "{\"red\": \"https://a\"}", "{\"red\": [\"https://a:0\"]}"})
    void shouldRejectAMalformedGrant(String value) {
        assertThatThrownBy(() -> LaunchPolicyReader.read("{\"notify\": %s}".formatted(value)))
                .hasMessageContaining("URLs");
    }

    private static AddressGuard guard(String address) {
        var names = Map.of("hooks.invalid", address, "agent.invalid", "198.51.100.7");
        return new AddressGuard(
                host -> InetAddress.getAllByName(names.getOrDefault(host, host)), () -> Stream.of("agent.invalid"));
    }

    private OutboundHttp outbound(List<AllowedDestination> allowed) {
        var outbound = new OutboundHttp(() -> allowed);
        outbound.sendWebhooksWith(new WebhookSender(() -> policy, id -> Blob.utf8(url() + "\n"), guard("127.0.0.1")));
        return outbound;
    }

    private String url() {
        return "http://" + origin + "/a/token?b=1";
    }

    private IoEvent send(String role, Optional<String> secret) {
        try (var outbound = outbound(List.of())) {
            return outbound.send(
                            PLUGIN,
                            IoCall.SendHttp.postJson("id", secret.isPresent() ? "" : url(), "{}")
                                    .asWebhook(new WebhookGrant(new Role(role), secret, false)))
                    .join();
        }
    }
}
