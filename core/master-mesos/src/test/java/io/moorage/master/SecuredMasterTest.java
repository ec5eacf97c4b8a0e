package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.membership.PeerInfo;
import io.moorage.master.peers.MasterAddress;
import io.moorage.testing.Await;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.JoinToken;
import io.moorage.trust.KnownAuthorities;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import io.moorage.trust.TrustedPeers;
import io.vertx.core.Vertx;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master with a cluster secret: who it speaks to, and what it tells the others. */
class SecuredMasterTest {
    private static final Vertx VERTX = Vertx.vertx();

    @TempDir
    private static Path data;

    private static ClusterSecret secret;
    private static Authority authority;
    private static Master master;
    private static HttpClient people;

    @BeforeAll
    static void start() throws Exception {
        secret = ClusterSecret.create(data.resolve("cluster.secret"));
        authority = Authority.of(secret);
        master = Master.start(RunningMaster.config(data.resolve("master"), Map.of())
                .asking(IdentityConfig.asking(Credentials.NONE, Acls.NONE).with(data.resolve("cluster.secret"))));
        master.ready().get(30, TimeUnit.SECONDS);
        people = HttpClient.newBuilder()
                .sslContext(new KnownAuthorities(
                                Set.of(Certificates.fingerprint(authority.certificate())), InstantSource.system())
                        .context())
                .build();
    }

    @AfterAll
    static void stop() {
        master.close();
        VERTX.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    @Test
    void shouldSpeakTlsToPeopleAndAskThemWhoTheyAre() throws Exception {
        // when
        var authorityText = send("GET", "/moorage/v1/cluster/authority", "");
        var state = send("GET", "/moorage/v1/state", "");

        // then
        assertThat(Certificates.parse(authorityText.body())).isEqualTo(authority.certificate());
        assertThat(data.resolve("master/authority.pem"))
                .hasContent(authorityText.body().strip());
        assertThat(state.statusCode()).isEqualTo(401);
    }

    @Test
    void shouldGiveCertificatesToWhoHasATokenAsOftenAsItAllows() throws Exception {
        // given
        var token = token(2, Duration.ofMinutes(1));

        // when
        var first = join(token, Identity.newKey());
        var second = join(token, Identity.newKey());
        var third = join(token, Identity.newKey());

        // then
        assertThat(List.of(first.statusCode(), second.statusCode())).containsOnly(200);
        assertThat(third.statusCode()).isEqualTo(403);
        assertThat(message(third)).contains("usage limit of 2").contains("moor cluster token");
        assertThat(first.body()).isNotEqualTo(second.body());
        assertThat(Files.readString(data.resolve("master/audit.log")))
                .contains("/cluster/join")
                .doesNotContain(token, "usage limit");
        assertThat(Files.readString(data.resolve("master/audit-anonymous.log")))
                .contains("usage limit")
                .doesNotContain(token);
    }

    @Test
    void shouldNotReadmitAnAgentThatTheClusterDoesNotKnow() throws Exception {
        var token = JoinToken.parse(token(1, Duration.ofMinutes(1))).readmitting("host9");

        var answer = join(token.text(secret), Identity.newKey());

        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(message(answer)).contains("Cannot readmit agent 'host9': no agent has this ID or hostname");
    }

    @Test
    void shouldCountARepeatedJoinRequestOnce() throws Exception {
        var token = token(1, Duration.ofMinutes(1));
        var key = Identity.newKey();

        assertThat(join(token, key).statusCode()).isEqualTo(200);
        assertThat(join(token, key).statusCode()).isEqualTo(200);
        assertThat(join(token, Identity.newKey()).statusCode()).isEqualTo(403);
    }

    @Test
    void shouldNotLetAMasterWithAnotherSecretRetryForever() throws Exception {
        var foreign = new MasterTrust(
                ClusterSecret.create(data.resolve("foreign-master.secret")), List.of(), InstantSource.system());
        var masters = List.of(new MasterAddress("127.0.0.1", master.port()));

        assertThatThrownBy(() -> PeerInfo.discover(masters, Optional.of(foreign), true))
                .hasMessageContaining("cluster secret");
    }

    @Test
    void shouldSayWhyATokenIsNotTaken() throws Exception {
        // given
        var foreign = ClusterSecret.create(data.resolve("foreign-token.secret"));
        var foreignToken = JoinToken.of(Authority.of(foreign), Instant.now().plusSeconds(60), 1, List.of("m:1"));

        // when
        var late = join(token(1, Duration.ofSeconds(-1)), Identity.newKey());
        var other = join(foreignToken.text(foreign), Identity.newKey());
        var malformed = send("POST", "/moorage/v1/cluster/join", "{\"token\": 1}");
        var keyless = send(
                "POST",
                "/moorage/v1/cluster/join",
                new JsonObject()
                        .put("token", token(1, Duration.ofMinutes(1)))
                        .put("publicKey", "x")
                        .encode());

        // then
        assertThat(message(late)).contains("expired at");
        assertThat(message(other)).contains("not issued by this cluster");
        assertThat(malformed.statusCode()).isEqualTo(400);
        assertThat(keyless.statusCode()).isEqualTo(400);
    }

    @Test
    void shouldLetInAgentsOfTheClusterAndTellTheOthersWhyNot() throws Exception {
        // given
        var now = Instant.now();
        var foreign = ClusterSecret.create(data.resolve("foreign.secret"));
        var key = Identity.newKey();
        var joined = new JsonObject(join(token(1, Duration.ofMinutes(1)), key).body());
        var agent = new Identity(
                key.getPrivate(), Certificates.parse(joined.getString("certificate")), authority.certificate());

        // when / then
        assertThat(dial(Optional.of(agent))).isEmpty();
        assertThat(dial(Optional.empty()))
                .contains("No certificate was presented")
                .contains("moor agent join TOKEN");
        assertThat(dial(Optional.of(issued(authority, PeerRole.AGENT, now.minus(Duration.ofDays(100))))))
                .contains("expired at");
        assertThat(dial(Optional.of(issued(Authority.of(foreign), PeerRole.AGENT, now))))
                .contains("from another cluster");
        assertThat(dial(Optional.of(issued(authority, PeerRole.MASTER, now)))).contains("not allowed to act as agent");
    }

    @Test
    void shouldHoldAnAgentsConnectionUntilTheReadsBeforeItEnd() throws Exception {
        // given
        var agent = issued(authority, PeerRole.AGENT, Instant.now());
        var reads = master.firstReads();
        reads.begin(Duration.ofHours(1), Duration.ofDays(1));
        var endRead = reads.add();
        var dialed = new FutureTask<>(() -> dial(Optional.of(agent)));
        try {
            // when
            Thread.startVirtualThread(dialed);
            Await.eventually("the agent waits", () -> HeadStartTest.isAwaited(reads));
            assertThat(dialed).isNotDone();
        } finally {
            endRead.run();
            reads.begin(Duration.ZERO, Duration.ZERO);
        }

        // then
        assertThat(dialed.get(20, TimeUnit.SECONDS)).isEmpty();
    }

    @Test
    void shouldHangUpOnClearText() throws Exception {
        // given
        try (var socket = new Socket("127.0.0.1", master.port())) {
            // when
            socket.getOutputStream().write("GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes());

            // then
            assertThat(untilItEnds(socket)).doesNotContain("HTTP");
        }
    }

    private static String untilItEnds(Socket socket) {
        var read = new ByteArrayOutputStream();
        try {
            socket.getInputStream().transferTo(read);
        } catch (IOException reset) {
            // as good an end as any
        }
        return read.toString(StandardCharsets.ISO_8859_1);
    }

    @Test
    void shouldSayWhatIsMissing() {
        // given
        var config = MasterConfig.in(data.resolve("none"))
                .asking(IdentityConfig.OPEN.with(data.resolve("not-there.secret")));

        // when / then
        assertThatThrownBy(() -> Master.start(config)).hasMessageContaining("moor cluster init");
    }

    private static String token(int uses, Duration life) {
        return JoinToken.of(authority, Instant.now().plus(life), uses, List.of("127.0.0.1:" + master.port()))
                .text(secret);
    }

    private static Identity issued(Authority by, PeerRole role, Instant at) {
        var key = Identity.newKey();
        return new Identity(
                key.getPrivate(),
                by.issue(key.getPublic(), new Peer(role, "x"), List.of(), at),
                authority.certificate());
    }

    private static HttpResponse<String> join(String token, KeyPair key) throws Exception {
        var body = new JsonObject()
                .put("token", token)
                .put(
                        "publicKey",
                        Base64.getEncoder().encodeToString(key.getPublic().getEncoded()));
        return send("POST", "/moorage/v1/cluster/join", body.encode());
    }

    private static String message(HttpResponse<String> answer) {
        return new JsonObject(answer.body()).getString("message");
    }

    private static HttpResponse<String> send(String method, String path, String body) throws Exception {
        var uri = URI.create("https://127.0.0.1:%d%s".formatted(master.port(), path));
        return people.send(
                HttpRequest.newBuilder(uri)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** The refusal; empty if it is let in. */
    private static String dial(Optional<Identity> identity) throws Exception {
        var masters = new TrustedPeers(authority.certificate(), Set.of(PeerRole.MASTER), InstantSource.system());
        var options = new WebSocketClientOptions()
                .setSsl(true)
                .setVerifyHost(false)
                .setTrustOptions(TrustOptions.wrap(masters));
        identity.ifPresent(shown -> options.setKeyCertOptions(KeyCertOptions.wrap(new IdentityKeys(() -> shown))));
        var client = VERTX.createWebSocketClient(options);
        try {
            client.connect(new WebSocketConnectOptions()
                            .setHost("127.0.0.1")
                            .setPort(master.port())
                            .setURI("/moorage/v1/agent"))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS)
                    .close();
            return "";
        } catch (ExecutionException e) {
            var rejected = (UpgradeRejectedException) e.getCause();
            assertThat(rejected.getStatus()).isEqualTo(403);
            return new JsonObject(rejected.getBody()).getString("message");
        } finally {
            client.close();
        }
    }
}
