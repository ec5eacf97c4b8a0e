package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.IdentityConfig;
import io.moorage.testing.Await;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import io.moorage.trust.TrustedPeers;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renewals over real TLS connections. */
class CertificateRenewalTest {
    private static final Duration TTL = Duration.ofMinutes(5);
    private static Vertx vertx;
    private static Authority authority;
    private static Master master;

    private volatile Identity held;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        vertx = Vertx.vertx();
        authority = Authority.of(ClusterSecret.create(data.resolve("secret")));
        var config = RunningMaster.config(data.resolve("master"), Map.of());
        master = Master.start(config.withSettings(Map.of("certificate-ttl", TTL.toSeconds() + "s"))
                .asking(IdentityConfig.OPEN.with(data.resolve("secret"))));
        master.ready().get(60, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() {
        master.close();
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(ints = {-400, 400})
    void shouldAcceptACertificateOutsideItsDatesOnlyForItsRenewal(int days) {
        held = issued(authority, PeerRole.AGENT, Duration.ofDays(days));
        var client = client(false);
        assertThat(isAccepted(client)).isFalse();

        assertThat(renew(client)).isEmpty();

        assertThat(held.lifetime()).isEqualTo(TTL);
        assertThat(isAccepted(client))
                .as("the client does not resume its old session")
                .isTrue();
    }

    @Test
    void shouldRepeatALostRenewalUntilTheNextCertificateWasUsed() {
        var old = issued(authority, PeerRole.AGENT, Duration.ofDays(-1));
        var client = client(false);
        held = old;
        assertThat(renew(client)).isEmpty();
        held = old;
        assertThat(renew(client)).isEmpty();
        assertThat(isAccepted(client)).isTrue();

        held = old;

        assertThat(renew(client)).contains("was replaced");
    }

    @Test
    void shouldKeepServingAConnectionThatOutlivesItsCertificate() throws Exception {
        var open = new AtomicReference<HttpClient>();
        Await.until("a handshake precedes the expiry", () -> {
            held = issued(authority, PeerRole.AGENT, Duration.ofSeconds(2));
            open.set(client(true));
            return isAccepted(open.get());
        });

        Await.until(
                "the certificate has expired",
                () -> Instant.now().minusMillis(10).isAfter(held.expires()));

        assertThat(isAccepted(open.get())).isTrue();
        assertThat(isAccepted(client(false))).isFalse();
    }

    @Test
    void shouldRenewOnlyForAgentsOfThisCluster(@TempDir Path other) throws Exception {
        held = issued(Authority.of(ClusterSecret.create(other.resolve("secret"))), PeerRole.AGENT, Duration.ofDays(-1));
        assertThat(renew(client(false))).contains("another cluster");

        held = issued(authority, PeerRole.MASTER, Duration.ofDays(-1));
        assertThat(renew(client(false))).contains("not allowed to act as agent");
    }

    private static Identity issued(Authority issuer, PeerRole role, Duration remaining) {
        var key = Identity.newKey();
        var at = Instant.now().plus(remaining).minus(Authority.LIFE);
        var peer = new Peer(role, UUID.randomUUID().toString());
        return new Identity(key.getPrivate(), issuer.issue(key.getPublic(), peer, List.of(), at), issuer.certificate());
    }

    private HttpClient client(boolean keepAlive) {
        var masters = new TrustedPeers(authority.certificate(), Set.of(PeerRole.MASTER), InstantSource.system());
        return vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setVerifyHost(false)
                .setKeepAlive(keepAlive)
                .setDefaultHost("127.0.0.1")
                .setDefaultPort(master.port())
                .setTrustOptions(TrustOptions.wrap(masters))
                .setKeyCertOptions(KeyCertOptions.wrap(new IdentityKeys(() -> held))));
    }

    private static boolean isAccepted(HttpClient client) {
        return client.request(HttpMethod.GET, "/moorage/v1/agent/leader?after=0")
                .compose(request ->
                        request.send().compose(response -> response.body().map(response.statusCode() != 403)))
                .await();
    }

    /** Returns the rejection, or an empty string. */
    private String renew(HttpClient client) {
        var key = Identity.newKey();
        var body = new JsonObject()
                .put(
                        "publicKey",
                        Base64.getEncoder().encodeToString(key.getPublic().getEncoded()));
        var answer = client.request(HttpMethod.POST, "/moorage/v1/cluster/renewal")
                .compose(request -> request.send(body.toBuffer()).compose(HttpClientResponse::body))
                .await()
                .toJsonObject();
        if (answer.containsKey("certificate")) {
            held = new Identity(
                    key.getPrivate(), Certificates.parse(answer.getString("certificate")), held.authority());
        }
        return answer.getString("message", "");
    }
}
