package io.moorage.discovery.proxy;

import static io.moorage.discovery.proxy.ProxyFixture.OK;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.discovery.catalog.Service.Backend;
import io.moorage.discovery.catalog.Service.Canary;
import io.moorage.discovery.catalog.Service.HostRoute;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import io.moorage.testing.TestCertificate;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sticky cookies and the canaries' share, with round robin and with a queue. */
class AffinityTest {
    private static final Scale QUEUE = new Scale(1, 5, 60, true, 0, List.of());
    private static final HostRoute WEB = new HostRoute("web.test", "", "", "tls", false);
    private static final Canary TENTH = new Canary(10, Set.of("new1", "new2"));

    private final ProxyFixture through = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT);
    private final List<HttpServer> servers = new ArrayList<>();
    private final Backend old1 = instance("old1");
    private final Backend old2 = instance("old2");
    private final Backend new1 = instance("new1");
    private final Backend new2 = instance("new2");
    private Scale scale = Scale.NONE;
    private boolean sticky = true;

    AffinityTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        through.close();
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAClientOnItsInstanceAtEveryProxy(boolean queued) throws IOException {
        scale = queued ? QUEUE : Scale.NONE;
        var cookie = cookieOf(old1);

        try (var other = new ProxyFixture(TrustedClients.NONE, ProxyFixture.PATIENT)) {
            serve(other, Canary.NONE, new1, old2, old1);
            serve(through, Canary.NONE, old1, old2);

            for (var proxy : List.of(through, other, through, other)) {
                assertThat(get(proxy, "a={\"b\":1,c; " + cookie + ";d"))
                        .contains("old1")
                        .doesNotContain("moorage-");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMoveAClientWhoseInstanceIsWithdrawnOrDead(boolean queued) throws IOException {
        scale = queued ? QUEUE : Scale.NONE;
        var cookie = cookieOf(old1);
        var expected = cookieOf(old2);
        assertThat(get(through, cookie)).contains("old2", expected);

        serve(through, Canary.NONE, new Backend("old1", "127.0.0.1", Ports.free(), "old", false), old2);
        assertThat(get(through, cookie)).contains("old2", expected);
    }

    @Test
    void shouldSetACookieWithoutAnAddressBesideThatOfTheService() throws Exception {
        var certificate = TestCertificate.of("web.test");
        serve(through, Canary.NONE, old1);
        through.offer("web.test", "red", certificate);
        var value = "moorage-\\p{XDigit}+=old1\\.\\p{XDigit}+; Path=/; HttpOnly; SameSite=Lax";

        assertThat(through.http("GET /a/b HTTP/1.1|Host: web.test||").head())
                .containsPattern(": " + value + "\\|")
                .contains("own=1");
        assertThat(through.https(TestCertificate.trusting(certificate), "web.test", "TLSv1.3")
                        .send(ProxyFixture.GET)
                        .head())
                .containsPattern(": __Host-" + value + "; Secure\\|");
    }

    @Test
    void shouldSetTheCookieOnAWebSocket() throws IOException {
        var upgrade = "Connection: Upgrade|Upgrade: websocket||";
        serve(through, Canary.NONE, through.backend());

        var client = through.http("GET / HTTP/1.1|Host: web.test|" + upgrade);
        through.accept().send("HTTP/1.1 101 Switching Protocols|" + upgrade);

        assertThat(cookie(client.head())).contains("=one.");
    }

    @Test
    void shouldWaitForABusyInstanceWithoutHoldingUpOtherClients() throws IOException {
        // given
        scale = QUEUE;
        serve(through, Canary.NONE, through.backend());
        var first = through.http(ProxyFixture.GET);
        var busy = through.accept();
        busy.head();
        busy.send("HTTP/1.1 200 OK|Connection: close|Content-Length: 2||");
        var cookie = cookie(first.head());
        serve(through, Canary.NONE, through.backend(), old1);

        // when
        var second = through.http(request(cookie));
        Await.until("it waits", () -> through.masters.load().path("waiting").asInt() == 1);

        // then
        assertThat(get(through, "")).contains("old1");
        busy.send("ok");
        through.accept().send(OK);
        assertThat(second.until("ok")).isEqualTo(OK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveTheCanariesTheirShare(boolean queued) throws IOException {
        scale = queued ? new Scale(5, 5, 60, true, 0, List.of()) : Scale.NONE;
        sticky = false;
        serve(through, TENTH, old1, new1, old2, new2);

        var counts = new TreeMap<String, Integer>();
        var client = through.connect(through.proxy.httpPort());
        for (int i = 0; i < 100; i++) {
            var head = client.send(ProxyFixture.GET).head();
            assertThat(head).doesNotContain("moorage-");
            counts.merge(head.replaceAll(".*((old|new)\\d).*", "$1"), 1, Integer::sum);
        }

        assertThat(counts).isEqualTo(Map.of("old1", 45, "old2", 45, "new1", 5, "new2", 5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAClientOnItsSideWhenItsInstanceIsGone(boolean queued) throws IOException {
        scale = queued ? QUEUE : Scale.NONE;
        var ofOld = cookieOf(old1);
        var ofNew = cookieOf(new1);

        serve(through, new Canary(50, Set.of("new2")), old2, new2);

        for (int i = 0; i < 4; i++) {
            assertThat(get(through, ofOld)).contains("old2");
        }
        for (int i = 0; i < 4; i++) {
            assertThat(get(through, ofNew)).contains("new2");
        }
    }

    @Test
    void shouldGiveOldInstancesTheShareOfACanaryThatIsDeadOrBusy() throws IOException {
        serve(through, new Canary(99, Set.of("dead")), old1, new Backend("dead", "127.0.0.1", Ports.free()));
        assertThat(List.of(get(through, ""), get(through, ""))).allMatch(head -> head.contains("old1"));

        scale = QUEUE;
        serve(through, Canary.NONE, through.backend());
        through.http(ProxyFixture.GET);
        through.accept();
        serve(through, new Canary(99, Set.of("one")), old1, through.backend());
        assertThat(List.of(get(through, ""), get(through, ""))).allMatch(head -> head.contains("old1"));
    }

    /** The rule: a port finds its cookie among any others, and no other port does. */
    @Test
    void shouldFindOnlyItsOwnCookie() {
        var route = new Routes.Route("/web", port(0, Canary.NONE));
        var others =
                List.of(new Routes.Route("/web", port(1, Canary.NONE)), new Routes.Route("/api", port(0, Canary.NONE)));
        var name = StickyCookie.read(route, new DefaultHttpHeaders(), false).name();
        var pieces = List.of(name, "=", ";", " ", "\"", ",", "x", "%");
        var random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            var noise = random.ints(random.nextInt(8), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining("", "a", "z"));
            var headers = new DefaultHttpHeaders().add("Cookie", noise);
            assertThat(StickyCookie.read(route, headers, false).wasSent()).isFalse();

            headers.add("Cookie", "%s; %s=old1.0;%s".formatted(noise, name, noise));
            assertThat(StickyCookie.read(route, headers, false).namesInstance(old1))
                    .as(noise)
                    .isTrue();
            assertThat(others)
                    .noneMatch(other -> StickyCookie.read(other, headers, false).wasSent());
        }
    }

    private Backend instance(String key) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Instance", key);
            exchange.getResponseHeaders().add("Set-Cookie", "own=1");
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        servers.add(server);
        return new Backend(key, "127.0.0.1", server.getAddress().getPort(), key.substring(0, 3), false);
    }

    /** Leaves it as the only instance. */
    private String cookieOf(Backend backend) throws IOException {
        serve(through, Canary.NONE, backend);
        return cookie(get(through, ""));
    }

    private static String cookie(String head) {
        return Pattern.compile("moorage-[^;]+")
                .matcher(head)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static String get(ProxyFixture proxy, String cookies) throws IOException {
        return proxy.http(request(cookies)).head();
    }

    private static String request(String cookies) {
        return "GET / HTTP/1.1|Host: web.test|Cookie: " + cookies + "||";
    }

    private void serve(ProxyFixture proxy, Canary canary, Backend... backends) throws IOException {
        proxy.masters.serve(
                new Service("/web", List.of(port(0, canary, backends)), List.of(), 0, List.of(), scale, false));
        proxy.proxy.poll();
    }

    private Service.Port port(int index, Canary canary, Backend... backends) {
        return new Service.Port(
                0,
                true,
                List.of(),
                List.of(),
                List.of(backends),
                List.of(WEB),
                List.of(),
                index,
                "",
                sticky,
                false,
                false,
                canary);
    }
}
