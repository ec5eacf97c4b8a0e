package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.moorage.api.ContainerId;
import io.moorage.api.tenancy.HostGrants;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every download names this test's server on loopback. Other addresses reach only the guard, which connects to nothing. */
class TeamDownloadsTest {
    private static final String RULE = "rule 'local_urls'";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Optional<HostGrants> grants = granted();

    @TempDir
    Path directory;

    private HttpServer server;
    private int port;
    private String origin;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var path = exchange.getRequestURI().getPath();
            requests.add(path);
            exchange.getResponseHeaders().add("Location", "/private");
            exchange.sendResponseHeaders(path.endsWith("/moved") ? 302 : 200, 1);
            exchange.getResponseBody().write('x');
            exchange.close();
        });
        server.start();
        port = server.getAddress().getPort();
        origin = "http://127.0.0.1:" + port;
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://127.0.0.1", "http://localhost", "http://[::ffff:127.0.0.1]", "ftp://127.0.0.1"})
    void shouldNotReachLoopbackWithoutAGrant(String start) {
        assertThatThrownBy(() -> fetch(fetcher(Map.of()), start + ":" + port + "/private"))
                .hasMessageContaining(RULE);
        assertThat(requests).isEmpty();
    }

    @Test
    void shouldNotFollowARedirectBeyondTheGrant() throws Exception {
        grants = granted(origin + "/files");
        var fetcher = fetcher(Map.of());

        assertThat(fetch(fetcher, origin + "/files/a").resolve("a")).hasContent("x");
        assertThatThrownBy(() -> fetch(fetcher, origin + "/files/moved")).hasMessageContaining(RULE);
        assertThatThrownBy(() -> fetch(fetcher, origin + "/files/%2e%2e/private"))
                .hasMessageContaining(RULE);
        assertThat(requests).doesNotContain("/private");
    }

    @Test
    void shouldNotServeFromTheCacheWhatOnlyOthersMayDownload() throws Exception {
        var fetcher = fetcher(Map.of());
        grants = Optional.empty();
        fetch(fetcher, origin + "/private");

        grants = granted();

        assertThatThrownBy(() -> fetch(fetcher, origin + "/private")).hasMessageContaining(RULE);
    }

    @Test
    void shouldUseTheOperatorsProxyOnLoopbackButNotToReachLoopback() throws Exception {
        var fetcher = fetcher(Map.of("http_proxy", origin));

        assertThat(fetch(fetcher, "http://192.0.2.1/a").resolve("a")).hasContent("x");
        assertThatThrownBy(() -> fetch(fetcher, origin + "/private")).hasMessageContaining(RULE);
        assertThat(requests).containsExactly("/a");
    }

    @Test
    void shouldGetAModelFromLoopbackOnlyAtTheOperatorsMirror() throws IOException {
        var transport = fetcher(Map.of()).transport(new ContainerId("red"), Optional.of(origin + "/hub"));

        transport.get(URI.create(origin + "/hub/a"), Map.of()).close();

        assertThatThrownBy(() -> transport.get(URI.create(origin + "/private"), Map.of()))
                .hasMessageContaining(RULE);
        assertThat(requests).containsExactly("/hub/a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"169.254.7.7", "fe80::7", "fd00:ec2::7", "127.8.8.8", "::1", "0.0.0.0", "::"})
    void shouldRemoveLocalAddressesFromOneDnsAnswer(String local) throws IOException {
        var outside = InetAddress.getByName("192.0.2.1");
        var lookups = new AtomicInteger();
        var limits = LocalAddresses.of(granted(), host -> {
                    lookups.incrementAndGet();
                    return new InetAddress[] {InetAddress.getByName(local), outside};
                })
                .orElseThrow();

        assertThat(limits.resolve(FetchUrl.parse("http://files.test/a"))).containsExactly(outside);
        assertThat(lookups).hasValue(1);
        assertThatThrownBy(() -> limits.checkRegistry("files.test:5000")).hasMessageContaining(RULE);
    }

    @Test
    void shouldRecognizeLoopbackInOtherForms() throws IOException {
        var mapped = Inet6Address.getByAddress(
                "files.test", new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 127, 0, 0, 1}, -1);
        var limits = LocalAddresses.of(granted(), host -> {
                    if (!host.equals("files.test")) {
                        throw new UnknownHostException(host);
                    }
                    return new InetAddress[] {mapped};
                })
                .orElseThrow();

        for (var host : List.of("files.test", "0x7f000001", "0177.0.0.1", "a.localhost")) {
            assertThatThrownBy(() -> limits.check(FetchUrl.parse("http://" + host)))
                    .hasMessageContaining(RULE);
        }
        limits.check(FetchUrl.parse("http://known-to-the-proxy.test"));
    }

    private static Optional<HostGrants> granted(String... urls) {
        return Optional.of(new HostGrants(List.of(urls), List.of(), List.of()));
    }

    private Fetcher fetcher(Map<String, String> environment) {
        var stall = Duration.ofSeconds(30);
        var fetcher = Fetchers.connected(
                new FetchSettings(stall, directory.resolve("cache"), 1 << 20, Optional.empty(), stall), environment);
        fetcher.findGrantsWith(id -> grants);
        return fetcher;
    }

    private Path fetch(Fetcher fetcher, String url) throws IOException, InterruptedException {
        return Fetchers.fetch(fetcher, directory, "red", Optional.empty(), Fetchers.cached(url));
    }
}
