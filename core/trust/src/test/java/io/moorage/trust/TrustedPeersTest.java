package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustedPeersTest {
    private final Instant now = Instant.now();

    @TempDir
    Path dir;

    @Test
    void shouldLetInWhoMayActAsOneOfTheRoles() throws CertificateException {
        // given
        var cluster = new TestCluster(dir, "one");
        var masters = trusting(cluster, now, PeerRole.MASTER);

        // when / then
        assertThat(masters.verify(cluster.identity(PeerRole.MASTER, "m1", now).certificate()))
                .isEqualTo(new Peer(PeerRole.MASTER, "m1"));
        assertThatThrownBy(() -> masters.verify(
                        cluster.identity(PeerRole.AGENT, "a1", now).certificate()))
                .hasMessage("The certificate belongs to agent 'a1', which is not allowed to act as master.");
    }

    @Test
    void shouldSayWhyACertificateIsRefused() throws Exception {
        // given
        var cluster = new TestCluster(dir, "one");
        var other = new TestCluster(dir, "two");
        var agent = cluster.identity(PeerRole.AGENT, "a1", now).certificate();

        // when / then
        assertThatThrownBy(() -> trusting(cluster, now, PeerRole.AGENT).verify())
                .hasMessageContaining("No certificate was presented");
        assertThatThrownBy(() -> trusting(other, now, PeerRole.AGENT).verify(agent))
                .hasMessageContaining("from another cluster");
        assertThatThrownBy(() -> trusting(cluster, now.plus(Duration.ofDays(91)), PeerRole.AGENT)
                        .verify(agent))
                .hasMessageContaining("of agent 'a1' expired at")
                .hasMessageContaining("moor agent join TOKEN");
        // It was issued while a clock was a day ahead.
        assertThat(trusting(cluster, now.minus(Duration.ofDays(1)), PeerRole.AGENT)
                        .verify(agent)
                        .role())
                .isEqualTo(PeerRole.AGENT);
        assertThatThrownBy(() -> trusting(cluster, now.minus(Duration.ofDays(91)), PeerRole.AGENT)
                        .verify(agent))
                .hasMessageContaining("Synchronize the clocks");
        // The authority itself is nobody, though its certificate bears its own signature.
        assertThatThrownBy(() -> trusting(cluster, now, PeerRole.MASTER).verify(cluster.authority.certificate()))
                .hasMessageContaining("has no role");
    }

    /** Over real sockets, so that the JDK's TLS takes our keys, and a renewed certificate is shown without a restart. */
    @Test
    void shouldSpeakTlsWithTheIdentityOfTheMoment() throws Exception {
        // given
        var cluster = new TestCluster(dir, "one");
        var present = new AtomicReference<>(cluster.identity(PeerRole.MASTER, "first", now));
        var agent = cluster.identity(PeerRole.AGENT, "a1", now);
        var master = context(new IdentityKeys(present::get), trusting(cluster, now, PeerRole.AGENT));
        try (var server = (SSLServerSocket)
                master.getServerSocketFactory().createServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            server.setNeedClientAuth(true);

            // when
            var first = exchange(server, cluster, agent);
            present.set(cluster.identity(PeerRole.MASTER, "second", now));
            var second = exchange(server, cluster, agent);

            // then
            assertThat(first).isEqualTo("master 'first' and agent 'a1' over TLSv1.3");
            assertThat(second).isEqualTo("master 'second' and agent 'a1' over TLSv1.3");
        }
    }

    private String exchange(SSLServerSocket server, TestCluster cluster, Identity agent) throws Exception {
        var seen = CompletableFuture.supplyAsync(() -> {
            try (var accepted = (SSLSocket) server.accept()) {
                accepted.startHandshake();
                var peer = trusting(cluster, now, PeerRole.AGENT)
                        .verify(accepted.getSession().getPeerCertificates());
                accepted.getOutputStream().write(1);
                return peer;
            } catch (IOException | CertificateException e) {
                throw new IllegalStateException(e);
            }
        });
        var masters = trusting(cluster, now, PeerRole.MASTER);
        try (var socket = (SSLSocket) context(new IdentityKeys(() -> agent), masters)
                .getSocketFactory()
                .createSocket(server.getInetAddress(), server.getLocalPort())) {
            socket.startHandshake();
            var session = socket.getSession();
            assertThat(socket.getInputStream().read()).isEqualTo(1);
            return "%s and %s over %s"
                    .formatted(masters.verify(session.getPeerCertificates()), seen.join(), session.getProtocol());
        }
    }

    private static TrustedPeers trusting(TestCluster cluster, Instant at, PeerRole role) {
        return new TrustedPeers(cluster.authority.certificate(), Set.of(role), InstantSource.fixed(at));
    }

    private static SSLContext context(KeyManager keys, TrustManager trust) throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
        return context;
    }
}
