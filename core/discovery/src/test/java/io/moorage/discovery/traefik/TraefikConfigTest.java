package io.moorage.discovery.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.FakeMasters;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.discovery.catalog.Service.Backend;
import io.moorage.discovery.catalog.Service.Canary;
import io.moorage.discovery.catalog.Service.HostRoute;
import io.moorage.discovery.proxy.ChallengeFeed;
import io.moorage.discovery.proxy.HostCertificates.Loaded;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Traefik gets, and when it counts as having withdrawn an instance. {@code TraefikTest} runs the real one. */
class TraefikConfigTest {
    private static final InetSocketAddress ANY = InetSocketAddress.createUnresolved("127.0.0.1", 443);
    private static final IngressSettings SETTINGS = new IngressSettings(
            "traefik",
            Map.of("TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_EMAIL", "a@a.test"),
            ANY,
            ANY,
            Set.of(7000),
            Set.of(),
            Duration.ofSeconds(60),
            80,
            443);
    private static final Backend ONE = new Backend("one", "127.0.0.1", 31_000);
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

    @Test
    void shouldWeighCanariesByTheirShare() {
        var backends = Stream.of("a", "b", "c", "new")
                .map(key -> new Backend(key, "127.0.0.1", 31_000))
                .toArray(Backend[]::new);

        assertThat(write(service("/a", route("a.test"), 0, "", new Canary(10, Set.of("new")), backends))
                        .findValuesAsText("weight"))
                .containsExactly("90", "90", "90", "30");
    }

    @Test
    void shouldServeAPortWithALoginNeitherAsTcpNorPastItsRedirect() {
        var route = new HostRoute("a.test", "", "", "", true);
        var config = write(service("/a", route, 7000, "staff:ann:hash", Canary.NONE, ONE));

        assertThat(config.has("tcp")).isFalse();
        assertThat(config.at("/http/routers").valueStream())
                .filteredOn(router -> router.path("middlewares").toString().contains("login"))
                .singleElement()
                .matches(router -> router.has("tls"));
    }

    @Test
    void shouldReadTheCatalogOfThePreviousRelease() throws Exception {
        var service = Catalog.read(new JsonMapper().readTree("""
                {"id": "/a", "role": "red", "grantedHosts": [], "ports": [{"index": 1, "servicePort": 0, "http": true,
                  "http2": true, "sticky": false, "acme": false, "login": "staff:ann:hash", "allowed": [], "groups": [],
                  "routes": [{"host": "a.test", "path": "", "strip": "", "tlsSecret": "", "redirect": true}],
                  "backends": [{"key": "one", "host": "127.0.0.1", "port": 31000, "weight": 1}]}]}
                """), Service.class);

        assertThat(write(service).toString()).contains("h2c://127.0.0.1:31000", "ann:hash", "Host(`a.test`)");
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
        var ports = service("/a", route("a.test"), 0).ports();
        var first = new Service("/a", ports, List.of(), 0, List.of(), Scale.NONE, false, "/a", List.of(grant));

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
            var backend = new Backend("one", "127.0.0.1", server.getLocalPort());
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
    private static Service service(String id, HostRoute route, int servicePort, Backend... backends) {
        return service(id, route, servicePort, "", Canary.NONE, backends);
    }

    private static Service service(
            String id, HostRoute route, int servicePort, String login, Canary canary, Backend... backends) {
        var port = new Service.Port(
                servicePort,
                false,
                List.of(),
                List.of(),
                List.of(backends),
                List.of(route),
                List.of(),
                0,
                login,
                false,
                false,
                true,
                canary);
        return new Service(id, List.of(port), List.of(), 0, List.of(), Scale.NONE, false, id, List.of());
    }

    private static RouteTable table(Service... services) {
        return RouteTable.of(List.of(services), SETTINGS);
    }

    private static JsonNode write(Service... services) {
        return new DynamicConfig(
                        table(services),
                        List.of(),
                        Set.of(),
                        443,
                        new DynamicConfig.Automatic(Set.of(), List.of(), "", false))
                .write(1, "key");
    }
}
