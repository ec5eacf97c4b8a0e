package io.moorage.discovery.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.discovery.catalog.FakeMasters;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service.HostRoute;
import io.moorage.discovery.proxy.ChallengeFeed;
import io.moorage.discovery.proxy.HostCertificates.Loaded;
import io.moorage.discovery.traefik.PublishedService.Backend;
import io.moorage.testing.TestCertificate;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Traefik gets, and when it counts as having withdrawn an instance. {@code TraefikTest} runs the real one. */
class TraefikConfigTest {
    private static final InetSocketAddress ANY = InetSocketAddress.createUnresolved("127.0.0.1", 443);
    private static final IngressSettings SETTINGS =
            new IngressSettings("traefik", Map.of(), ANY, ANY, Set.of(7000), Set.of(), Duration.ofSeconds(60), 80, 443);
    private static final Backend ONE = new Backend("one", "127.0.0.1", 31_000, 1);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** The rule: whatever the IDs, host names and paths are, each app has its own names and a rule of one form. */
    @Test
    void shouldRouteOnlyTheMastersChallengesAndPastAllMiddlewares() {
        var challenge = new ChallengeFeed.Challenge("a.test", ChallengeFeed.PREFIX + "t", "t.key");
        var automatic = new DynamicConfig.Automatic(Set.of(), List.of(challenge), "http://127.0.0.1:1", false);
        var routers = new DynamicConfig(RouteTable.NONE, List.of(), Set.of(), 443, automatic)
                .write(1, "key")
                .at("/http/routers");

        assertThat(routers.findValuesAsText("rule"))
                .filteredOn(rule -> rule.contains("acme"))
                .containsOnly("(Host(`a.test`) && Path(`/.well-known/acme-challenge/t`))");
        assertThat(routers.path("challenges").has("middlewares")).isFalse();
    }

    @Test
    void shouldKeepEveryTextInItsPlace() {
        var random = new Random(1);
        int routed = 0;
        for (int i = 0; i < 2_000; i++) {
            var route = new HostRoute(text(random), random.nextBoolean() ? "" : "/" + text(random), "", "", false);
            var first = service("/" + text(random), route, 7000, ONE);
            var second = service("/" + text(random), route("b.test"), 0, ONE);
            var config = write(first, second);
            config.at("/http/routers").forEachEntry((name, router) -> {
                if (!name.equals("api")) {
                    assertThat(name).matches("[\\w~-]+:0:0(:https)?");
                    assertThat(router.path("rule").asText())
                            .matches(
                                    "Host\\(`[\\w.-]+`\\)( && \\(Path\\(`[^` ]+`\\) \\|\\| PathPrefix\\(`[^` ]+`\\)\\))?");
                }
            });
            routed += config.at("/http/services").size() - 1;
            assertThat(first.id().equals(second.id())
                            || config.at("/http/services").size() == 1
                            || config.at("/http/routers").size() == 5)
                    .isTrue();
        }
        assertThat(routed).isPositive();
    }

    @Test
    void shouldRouteOnlyOpenServicePortsAndWriteNoEmptySection() {
        assertThat(write(service("/a", route("a.test"), 7000, ONE)).at("/tcp/routers/a:0/entryPoints"))
                .hasToString("[\"port7000\"]");
        // Traefik rejects the whole configuration for an empty section.
        assertThat(write(service("/a", route("a.test"), 7000), service("/b", route("b.test"), 7001, ONE))
                        .fieldNames())
                .toIterable()
                .containsExactly("http");
    }

    @ParameterizedTest
    @CsvSource({
        "A.Test.,a.test,false,1",
        "b.test,a.test,false,0",
        "'a.test,b.test',a.test,false,0",
        "*.test,a.test,false,0",
        "*.test,a.test,true,1",
        "*.test,*.test,false,1",
        "*.test,*,false,1"
    })
    void shouldServeACertificateByItsIssuerOrItsGrantsWhateverOtherRolesAskFor(
            String name, String grant, boolean trusted, int served) throws Exception {
        var own = TestCertificate.of("a.test", name);
        var context = SslContextBuilder.forServer(own.key(), own.certificate())
                .sslProvider(SslProvider.JDK)
                .build();
        var loaded = Map.of("a.test", new Loaded("/a", "1", List.of(own.certificate()), own.key(), context, false));
        var first = new PublishedService(
                "/a", "/a", List.of(grant), service("/a", route("a.test"), 0).ports(), Scale.NONE);

        for (var routes : List.of(table(first), table(first, service("/b", route("b.test"), 0)))) {
            var certificates =
                    SecretCertificates.of(loaded, routes, chain -> trusted || SecretCertificates.isTrusted(chain));

            assertThat(certificates.served()).hasSize(served);
            assertThat(certificates.problems()).hasSize(1 - served);
        }
    }

    @Test
    void shouldHoldAnInstanceUntilTraefikHasWithdrawnItAndDisconnectedOrUntilTheDeadline() {
        var withdrawals = new Withdrawals(SETTINGS.drain());
        withdrawals.update(table(service("/a", route("a.test"), 0, ONE)), 1, 0);
        withdrawals.update(RouteTable.NONE, 2, 0);
        assertThat(withdrawals.busy(1, backend -> false, 10 * SECOND)).containsExactly("one");
        assertThat(withdrawals.busy(2, backend -> false, 10 * SECOND + 1)).containsExactly("one");
        assertThat(withdrawals.busy(2, ONE::equals, 20 * SECOND)).containsExactly("one");
        assertThat(withdrawals.busy(2, backend -> false, 20 * SECOND)).isEmpty();

        withdrawals.update(table(service("/a", route("a.test"), 0, ONE)), 3, 0);
        withdrawals.update(RouteTable.NONE, 4, 0);
        assertThat(withdrawals.busy(3, backend -> true, 60 * SECOND)).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldSeeTheConnectionsOfAProcess() throws Exception {
        long pid = ProcessHandle.current().pid();
        try (var server = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            var backend = new Backend("one", "127.0.0.1", server.getLocalPort(), 1);
            try (var client = new Socket(backend.host(), backend.port())) {
                assertThat(client.isConnected() && new OpenConnections(pid).test(backend))
                        .isTrue();
            }
            assertThat(new OpenConnections(pid).test(backend)).isFalse();
        }
    }

    @Test
    void shouldPauseOnlyTheFailedOrderForLongerEachTime() {
        var acme = new AcmeHosts();
        acme.want(Set.of("a.test", "b.test"));
        acme.failed("a.test", "no address", Instant.EPOCH);
        assertThat(acme.ordering(Instant.ofEpochSecond(59))).containsExactly("b.test");
        assertThat(acme.ordering(Instant.ofEpochSecond(60))).hasSize(2);
        acme.failed("a.test", "no address", Instant.ofEpochSecond(60));
        assertThat(acme.ordering(Instant.ofEpochSecond(179))).containsExactly("b.test");
        assertThat(acme.problems().get("a.test")).contains("no address");

        acme.certified(Set.of("a.test"));
        assertThat(acme.problems()).containsOnlyKeys("b.test");
    }

    @Test
    void shouldGiveTheConfigurationOnlyForTheKey() throws Exception {
        try (var endpoint = new ConfigEndpoint("key", new ChallengeFeed(new FakeMasters()));
                var client = HttpClient.newHttpClient()) {
            endpoint.serve("secret");
            for (var key : List.of("other", "key")) {
                var request = HttpRequest.newBuilder(URI.create(endpoint.url())).header("Authorization", key);
                assertThat(client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                                .body())
                        .isEqualTo(key.equals("key") ? "secret" : "");
            }
        }
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(1, 4), 0, 14)
                .mapToObj(i -> String.valueOf("aa0_./`@:*) \"~".charAt(i)))
                .collect(Collectors.joining());
    }

    private static HostRoute route(String host) {
        return new HostRoute(host, "", "", "", false);
    }

    /** Each app has its own role, and asks for ACME. */
    private static PublishedService service(String id, HostRoute route, int servicePort, Backend... backends) {
        var port = new PublishedService.Port(
                0, servicePort, false, false, false, true, "", List.of(), List.of(), List.of(route), List.of(backends));
        return new PublishedService(id, id, List.of(), List.of(port), Scale.NONE);
    }

    private static RouteTable table(PublishedService... services) {
        return RouteTable.of(List.of(services), SETTINGS);
    }

    private static JsonNode write(PublishedService... services) {
        return new DynamicConfig(
                        table(services),
                        List.of(),
                        Set.of(),
                        443,
                        new DynamicConfig.Automatic(Set.of(), List.of(), "", false))
                .write(1, "key");
    }
}
