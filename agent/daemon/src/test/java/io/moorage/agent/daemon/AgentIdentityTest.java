package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.AgentSettings.Address;
import io.moorage.testing.Await;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentIdentityTest {
    private static final Peer AGENT = new Peer(PeerRole.AGENT, "a1");

    @TempDir
    Path dir;

    private final Vertx vertx = Vertx.vertx();
    private final Instant now = Instant.now();

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @Test
    void shouldHaveAnAgingCertificateRenewedByTheMasterItIsConnectedTo() throws Exception {
        // given
        var secret = ClusterSecret.create(dir.resolve("secret"));
        var file = dir.resolve("identity.pem");
        var old = issued(secret, now.minus(Duration.ofDays(40)));
        old.write(file);
        var asked = new CompletableFuture<String>();
        var master = renewingMaster(secret, asked);
        var identity = new AgentIdentity(vertx, file, InstantSource.system());

        // when
        vertx.runOnContext(nothing -> identity.renewAt(master));

        // then
        assertThat(asked.get(20, TimeUnit.SECONDS)).isEqualTo("a1");
        Await.until("the identity is renewed", () -> !Identity.read(file).equals(old));
        var renewed = Identity.read(file);
        assertThat(renewed.peer()).isEqualTo(AGENT);
        assertThat(renewed.ages(now)).isFalse();
        assertThat(renewed.key()).isNotEqualTo(old.key());
    }

    @Test
    void shouldRenewAfterTheClockWasSetBack() throws Exception {
        var secret = ClusterSecret.create(dir.resolve("secret"));
        var file = dir.resolve("identity.pem");
        issued(secret, now.plus(Duration.ofDays(2))).write(file);

        new AgentIdentity(vertx, file, InstantSource.system())
                .renewAt(renewingMaster(secret, new CompletableFuture<>()));

        Await.until(
                "the identity is renewed",
                () -> Identity.read(file)
                        .certificate()
                        .getNotBefore()
                        .toInstant()
                        .isBefore(now));
    }

    private static Identity issued(ClusterSecret secret, Instant at) {
        var authority = Authority.of(secret);
        var key = Identity.newKey();
        return new Identity(
                key.getPrivate(), authority.issue(key.getPublic(), AGENT, List.of(), at), authority.certificate());
    }

    /** Answers as a master does, to whoever shows an agent's certificate. */
    private Address renewingMaster(ClusterSecret secret, CompletableFuture<String> asked) throws Exception {
        var trust = new MasterTrust(secret, List.of(), InstantSource.system());
        var server = vertx.createHttpServer(new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(KeyCertOptions.wrap(trust.keys()))
                .setTrustOptions(TrustOptions.wrap(trust.trusting(PeerRole.AGENT)))
                .setClientAuth(ClientAuth.REQUIRED));
        server.requestHandler(request -> request.body().onSuccess(body -> {
            try {
                var peer = trust.trusting(PeerRole.AGENT)
                        .verify(request.sslSession().getPeerCertificates());
                var key = KeyFactory.getInstance("EC")
                        .generatePublic(new X509EncodedKeySpec(
                                Base64.getDecoder().decode(body.toJsonObject().getString("publicKey"))));
                var next = trust.authority().issue(key, peer, List.of(), now);
                request.response()
                        .end(new JsonObject()
                                .put("certificate", Certificates.pem(next))
                                .encode());
                asked.complete(peer.name());
            } catch (Exception e) {
                asked.completeExceptionally(e);
            }
        }));
        server.listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
        return new Address("127.0.0.1", server.actualPort());
    }
}
