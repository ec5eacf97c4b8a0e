package io.moorage.agent.daemon;

import io.moorage.agent.daemon.AgentSettings.Address;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.trust.Certificates;
import io.moorage.trust.Identity;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.KnownAuthorities;
import io.moorage.trust.NativeCrypto;
import io.moorage.trust.PeerRole;
import io.moorage.trust.TrustedPeers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ClientOptionsBase;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this agent shows to masters. When its certificate has lived for a third of its time, the master that the agent is connected to
 * gives it the next one; connections that stand are not touched.
 */
final class AgentIdentity {
    private static final String RENEWAL = "/moorage/v1/cluster/renewal";
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofSeconds(1), Duration.ofHours(1));
    private static final long RESPONSE_MILLIS = 15_000;
    private static final Logger LOG = LoggerFactory.getLogger(AgentIdentity.class);

    private final Vertx vertx;
    private final Path file;
    private final InstantSource clock;
    private Future<Identity> renewal = Future.succeededFuture();
    private Duration pause = RETRY.first();
    private long nextAttemptNanos = System.nanoTime();
    private volatile HttpClient client;
    private volatile Identity present;
    private Optional<SSLSocketFactory> sockets = Optional.empty();
    /** Whether the certificate lacks key identifiers. Any renewal clears it. */
    private volatile boolean outdated;

    /** @throws IOException with a sentence if the file holds none */
    AgentIdentity(Vertx vertx, Path file, InstantSource clock) throws IOException {
        this.vertx = vertx;
        this.file = file;
        this.clock = clock;
        NativeCrypto.install();
        present = Identity.read(file);
        outdated = !present.identifiesAuthorityKey();
        if (!clock.instant().isBefore(present.expires())) {
            LOG.warn(
                    "The agent certificate expired at {}. Masters renew it unless the setting 'renew-expired-certificates' is false.",
                    present.expires());
        }
        client = client(new HttpClientOptions());
    }

    private HttpClient client(HttpClientOptions options) {
        // A connection that stays open would present the previous certificate at the next renewal.
        secure(options.setKeepAlive(false).setVerifyHost(false).setConnectTimeout(5_000));
        return vertx.createHttpClient(options);
    }

    /** From then on the client takes masters of this cluster, by whatever name, and shows them this agent's certificate. */
    void secure(ClientOptionsBase options) {
        var masters = new TrustedPeers(present.authority(), Set.of(PeerRole.MASTER), clock);
        options.setSsl(true)
                .setSslHandshakeTimeout(ConnectTimeout.MILLIS_MAX)
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setKeyCertOptions(KeyCertOptions.wrap(new IdentityKeys(() -> present)))
                .setTrustOptions(TrustOptions.wrap(masters))
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"));
    }

    /** Returns sockets that accept only masters of this cluster. They show no certificate. */
    synchronized Optional<SSLSocketFactory> sockets() {
        if (sockets.isEmpty()) {
            sockets = Optional.of(new KnownAuthorities(Set.of(Certificates.fingerprint(present.authority())), clock)
                    .context()
                    .getSocketFactory());
        }
        return sockets;
    }

    /**
     * By which clients know the agent's own port.
     *
     * @throws IOException with a sentence if the certificate is not good for that address
     */
    KeyCertOptions keysFor(String host) throws IOException {
        if (!present.names(host)) {
            throw new IOException(
                    "Cannot listen on %s: the agent certificate covers %s. It covers the address that the master saw the agent join from, unless that is the master's own. Listen on a covered address or on loopback, or join again with this --http and a token from 'moor cluster token --agent AGENT'."
                            .formatted(
                                    host,
                                    present.addresses().isEmpty()
                                            ? "no address"
                                            : "only " + String.join(", ", present.addresses())));
        }
        // The next certificate covers the address that its request comes from.
        client.close();
        client = client(new HttpClientOptions().setLocalAddress(host));
        return KeyCertOptions.wrap(new IdentityKeys(() -> present));
    }

    /** A master's final rejection of a renewal. */
    static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1;

        RejectedException(String message) {
            super(message);
        }
    }

    /** Renews the certificate if that is due. Backs off while it stays due, after failures or with a wrong clock. */
    synchronized void renewAt(Address master) {
        long now = System.nanoTime();
        if (!outdated && !present.ages(clock.instant())) {
            pause = RETRY.first();
            nextAttemptNanos = now;
        } else if (renewal.isComplete() && now - nextAttemptNanos >= 0) {
            nextAttemptNanos = now + pause.toNanos();
            pause = Collections.min(
                    List.of(RETRY.after(pause), present.lifetime().dividedBy(10)));
            renewNow(master);
        }
    }

    /** Requests the next certificate, or returns the request that is in progress. */
    synchronized Future<Identity> renewNow(Address master) {
        if (renewal.isComplete()) {
            var key = Identity.newKey();
            var body = new JsonObject()
                    .put(
                            "publicKey",
                            Base64.getEncoder().encodeToString(key.getPublic().getEncoded()));
            renewal = client.request(HttpMethod.POST, master.port(), master.host(), RENEWAL)
                    .compose(request -> send(request, body))
                    .compose(answer -> vertx.executeBlocking(() -> keep(key, answer)))
                    .onSuccess(renewed -> LOG.info("Renewed the agent certificate; valid until {}.", renewed.expires()))
                    .onFailure(error -> LOG.warn(
                            "Cannot renew the agent certificate (valid until {}): {}",
                            present.expires(),
                            error.getMessage()));
        }
        return renewal;
    }

    private static Future<JsonObject> send(HttpClientRequest request, JsonObject body) {
        return request.putHeader("content-type", "application/json")
                .send(body.toBuffer())
                .compose(response -> response.body()
                        .map(JsonObject::new)
                        .compose(answer -> response.statusCode() == 403
                                ? Future.<JsonObject>failedFuture(
                                        new RejectedException(answer.getString("message", "no reason given.")))
                                : Future.succeededFuture(answer)))
                .timeout(RESPONSE_MILLIS, TimeUnit.MILLISECONDS)
                .onFailure(error -> request.connection().close());
    }

    private Identity keep(KeyPair key, JsonObject answer) throws IOException {
        var certificate = answer.getString("certificate");
        if (certificate == null) {
            throw new IOException(answer.getString("message", "the response from the master contains no certificate"));
        }
        var next = new Identity(key.getPrivate(), Certificates.parse(certificate), present.authority());
        next.write(file);
        present = next;
        outdated = false;
        return next;
    }
}
