package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.MasterTrust;
import io.moorage.zookeeper.LocalZooKeeper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which masters get a token, over real TLS connections. The user trusts two clusters. */
class MasterSearchTest {
    private final List<TlsMaster> running = new ArrayList<>();
    private final List<TlsMaster> members = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home;

    private MasterTrust ours;
    private MasterTrust theirs;
    private TlsMaster first;

    private final class TlsMaster {
        final List<String> tokens = new CopyOnWriteArrayList<>();
        final HttpsServer server;
        final int port;

        TlsMaster(MasterTrust trust, int wantedPort) throws Exception {
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {trust.keys()}, null, null);
            server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), wantedPort), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(context));
            server.createContext("/", exchange -> {
                tokens.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
                var body = members.stream()
                        .map(member -> "{\"address\":\"%s\"}".formatted(member.address()))
                        .collect(Collectors.joining(",", "{\"port\":" + port() + ",\"masters\":[", "]}"))
                        .getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            port = server.getAddress().getPort();
            server.start();
            running.add(this);
        }

        int port() {
            return port;
        }

        String address() {
            return "127.0.0.1:" + port;
        }

        void stop() {
            running.remove(this);
            server.stop(0);
        }
    }

    @BeforeEach
    void start() throws Exception {
        ours = trusted("ours");
        theirs = trusted("theirs");
        first = member(ours);
    }

    @AfterEach
    void stop() {
        List.copyOf(running).forEach(TlsMaster::stop);
    }

    @Test
    void shouldUseASavedTokenOnAMasterThatIsAddedLater() throws Exception {
        login();
        var added = new TlsMaster(ours, 0);

        find(added.address()).get("/");

        assertThat(added.tokens).containsOnly("Bearer saved");
    }

    @Test
    void shouldFailOverWithinACommandAndBetweenCommands() throws Exception {
        login();
        var second = member(ours);
        var during = find("https://" + first.address());

        first.stop();

        assertThatThrownBy(() -> during.get("/")).isInstanceOf(FailedException.class);
        assertThat(during.get("/").json().path("port").asInt()).isEqualTo(second.port);
        assertThat(find("https://" + first.address())
                        .get("/")
                        .json()
                        .path("port")
                        .asInt())
                .isEqualTo(second.port);
        assertThat(second.tokens).containsOnly("Bearer saved");
    }

    @Test
    void shouldTryALostMasterOfATlsClusterInOneCommandOnly() throws Exception {
        var second = member(ours);
        login();
        first.stop();
        try (var lost = new LostMaster(first.port)) {
            assertThat(find("https://" + first.address()).address().port()).isEqualTo(second.port);
            int attempts = lost.connections.get();

            assertThat(find("https://" + first.address()).address().port()).isEqualTo(second.port);
            assertThat(lost.connections).hasPositiveValue().hasValue(attempts);

            var later = InstantSource.offset(InstantSource.system(), SilentMasters.MEMORY);
            MasterSearch.find(
                    Optional.of("https://" + first.address()),
                    new Invocation(System.out, System.err, Map.of(), home, later, List.of()));
            assertThat(lost.connections).hasValueGreaterThan(attempts);
        }
    }

    @Test
    void shouldReturnToALostMasterWhenNoOtherResponds() throws Exception {
        var second = member(ours);
        login();
        new SilentMasters(invocation(home, Map.of())).record(new MasterAddress("127.0.0.1", first.port, true), true);
        second.stop();

        assertThat(find("https://" + second.address()).address().port()).isEqualTo(first.port);
        assertThat(new SilentMasters(invocation(home, Map.of())).addresses()).isEmpty();
    }

    @Test
    void shouldTryALostMasterOfAListInOneCommandOnly() throws Exception {
        var plain = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        plain.start();
        try (var lost = new LostMaster(0)) {
            int port = plain.getAddress().getPort();
            var list = "http://127.0.0.1:%d,http://127.0.0.1:%d".formatted(lost.socket.getLocalPort(), port);
            assertThat(find(list).address().port()).isEqualTo(port);
            int attempts = lost.connections.get();

            assertThat(find(list).address().port()).isEqualTo(port);
            assertThat(lost.connections).hasPositiveValue().hasValue(attempts);
        } finally {
            plain.stop(0);
        }
    }

    /** Resets each connection, which a client treats like a timeout. */
    private static final class LostMaster implements AutoCloseable {
        final AtomicInteger connections = new AtomicInteger();
        final ServerSocket socket;

        LostMaster(int port) throws IOException {
            socket = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
            Thread.ofVirtual().start(() -> {
                while (!socket.isClosed()) {
                    try (var connection = socket.accept()) {
                        connections.incrementAndGet();
                        connection.setSoLinger(true, 0);
                        connection.getInputStream().skipNBytes(1);
                    } catch (IOException closed) {
                        // The loop ends if it was the server's socket.
                    }
                }
            });
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void shouldNotSendASavedTokenToAnotherClusterAtAKnownAddress() throws Exception {
        var listed = member(theirs);
        login();
        first.stop();

        var stranded = find("https://" + first.address());
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> stranded.get("/")).isInstanceOf(FailedException.class);
        }
        var successor = new TlsMaster(theirs, first.port);
        find("https://" + successor.address()).get("/");
        find("https://" + listed.address()).get("/");

        assertThat(successor.tokens).isEmpty();
        assertThat(listed.tokens).isEmpty();
    }

    @Test
    void shouldExtendATokenThatAnOlderVersionSavedToItsCluster() throws Exception {
        var file = Files.writeString(home.resolve(".moor/tokens"), "https://" + first.address() + " old\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        var second = member(ours);

        find("https://" + first.address());
        find("https://" + second.address()).get("/");

        assertThat(second.tokens).containsOnly("Bearer old");
        assertThat(file).content().startsWith("https://" + first.address() + " old\n");
    }

    @Test
    void shouldLetAProxyLearnAddedMastersAndRestartWithoutTheFirst() throws Exception {
        login();
        var proxy = proxy();
        var added = member(ours);
        proxy.send("GET", "/");

        first.stop();

        assertThat(proxy.send("GET", "/").path("port").asInt()).isEqualTo(added.port);
        assertThat(proxy().send("GET", "/").path("port").asInt()).isEqualTo(added.port);
        assertThat(added.tokens).containsOnly("Bearer saved");
    }

    /** No connection is made: this user trusts no CA, so there is nothing to probe. */
    @ParameterizedTest
    @CsvSource({
        "192.0.2.1:5050, secret, https://192.0.2.1:5050",
        "192.0.2.1:5050, '', http://192.0.2.1:5050",
        "http://192.0.2.1:5050, secret, http://192.0.2.1:5050",
        "127.0.0.1:5050, secret, http://127.0.0.1:5050",
        "[::1]:5050, secret, http://[::1]:5050"
    })
    void shouldUseTlsForATokenToAnotherHostUnlessToldOtherwise(String given, String token, String url) {
        var user = invocation(home.resolve("new"), Map.of("MOOR_TOKEN", token));

        var client = MasterSearch.find(Optional.of(given), user);

        assertThat(client.address().url()).isEqualTo(url);
        assertThat(client.bearing("owner").address().secure()).isEqualTo(given.startsWith("192."));
    }

    /** No connection is made. */
    @Test
    void shouldNotPassATokenOnToAListedMasterThatProvesNothing() {
        var user = invocation(home, Map.of());
        var tunnel = new MasterClient(new MasterAddress("127.0.0.1", 5050, false), "--master", Optional.of("saved"));

        assertThat(MemberMetrics.client(tunnel, "192.0.2.1:5050", user).token()).isEmpty();
        assertThat(MemberMetrics.client(tunnel, "127.0.0.1:5060", user).token()).contains("saved");
    }

    @Test
    void shouldGiveEveryMasterOfAPinnedClusterTheTokenForItsMetrics() throws Exception {
        login();

        var client =
                MemberMetrics.client(find("https://" + first.address()), "192.0.2.1:5050", invocation(home, Map.of()));

        assertThat(client.token()).contains("saved");
        assertThat(client.address().secure()).isTrue();
    }

    @Test
    void shouldNameTheClearTextSchemeIfAssumedTlsFails() {
        var error = new ConnectionError(new MasterAddress("192.0.2.1", 5050, true), "--master", true);

        assertThat(error.of(new SSLException("unrecognized message")).why()).contains("http://192.0.2.1:5050");
    }

    @Test
    void shouldSendATokenToAPublishedMasterOnlyIfItProvesAKnownAuthority() throws Exception {
        login();
        first.tokens.clear();
        try (var zooKeeper = new LocalZooKeeper(home);
                var node = zooKeeper.contend(LocalZooKeeper.node("a", 1, true, first.port))) {
            var address = Optional.of(zooKeeper.address());
            var stranger = home.resolve("new");
            var variable = Map.of("MOOR_TOKEN", "secret");
            assertThatThrownBy(() -> MasterSearch.find(address, invocation(stranger, variable)))
                    .hasMessageContaining("Cannot verify");
            new Authorities(invocation(stranger, variable))
                    .remember(theirs.authority().certificate());
            assertThatThrownBy(() -> MasterSearch.find(address, invocation(stranger, variable))
                            .get("/"))
                    .isInstanceOf(FailedException.class);
            assertThat(first.tokens).isEmpty();

            find(address.get()).get("/");
            assertThat(first.tokens).containsOnly("Bearer saved");
        }
    }

    @Test
    void shouldNotLetZooKeeperTurnTlsOff() throws Exception {
        try (var zooKeeper = new LocalZooKeeper(home);
                var node = zooKeeper.contend(LocalZooKeeper.node("a", 1, false, first.port))) {
            var address = Optional.of(zooKeeper.address("ann:hidden"));
            var refusal = "Cannot use the master %s, which '%s' names.".formatted(first.address(), zooKeeper.address());
            var anonymous = MasterSearch.find(address, invocation(home.resolve("new"), Map.of()));

            assertThat(anonymous.address().url()).isEqualTo("http://" + first.address());
            assertThatThrownBy(() -> anonymous.bearing("owner")).hasMessage(refusal);
            assertThatThrownBy(anonymous::expectingToken).hasMessage(refusal);
            assertThatThrownBy(() -> find(address.get())).hasMessage(refusal);
            assertThatThrownBy(() ->
                            MasterSearch.find(address, invocation(home.resolve("new"), Map.of("MOOR_TOKEN", "t"))))
                    .hasMessage(refusal);
        }
    }

    @ParameterizedTest
    @CsvSource({"'h:1,zk://ann:hidden,x@h/mesos'", "zk://ann:hidden@h", "ZK://ann:hidden@h/mesos"})
    void shouldNotQuoteThePasswordOfAnInvalidAddress(String address) {
        assertThatThrownBy(() -> find(address))
                .isInstanceOfSatisfying(
                        FailedException.class,
                        failed -> assertThat(failed.what() + failed.why())
                                .contains("Invalid")
                                .doesNotContain("hidden"));
    }

    private RotatingMasters proxy() {
        var user = invocation(home, Map.of());
        return RotatingMasters.following(
                new LearnedMasters(MasterSearch.all(Optional.of("https://" + first.address()), user), user));
    }

    private void login() {
        Credential.save(find("https://" + first.address()), "saved", invocation(home, Map.of()));
    }

    private MasterClient find(String address) {
        return MasterSearch.find(Optional.of(address), invocation(home, Map.of()));
    }

    private TlsMaster member(MasterTrust trust) throws Exception {
        var master = new TlsMaster(trust, 0);
        members.add(master);
        return master;
    }

    private MasterTrust trusted(String name) throws IOException {
        var trust = new MasterTrust(ClusterSecret.create(home.resolve(name)), List.of(), InstantSource.system());
        new Authorities(invocation(home, Map.of())).remember(trust.authority().certificate());
        return trust;
    }

    private static Invocation invocation(Path home, Map<String, String> environment) {
        return new Invocation(System.out, System.err, environment, home, InstantSource.system(), List.of());
    }
}
