package io.moorage.master.peers;

import io.moorage.trust.MasterTrust;
import io.moorage.trust.PeerRole;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The options of an HTTP client that connects to other masters of the cluster. */
public final class MasterClientOptions {
    private static final Logger LOG = LoggerFactory.getLogger(MasterClientOptions.class);

    /** Allows for a cold JVM on a slow host. Requests have their own timeouts. */
    private static final long HANDSHAKE_SECONDS = 60;

    private MasterClientOptions() {}

    /** Mutual TLS if the cluster has a secret, plain HTTP otherwise. */
    public static HttpClientOptions of(Optional<MasterTrust> trust) {
        var options = new HttpClientOptions();
        trust.ifPresent(held -> options.setSsl(true)
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS)
                .setVerifyHost(false) // The role in the certificate identifies a master, not its hostname.
                .setKeyCertOptions(KeyCertOptions.wrap(held.keys()))
                .setTrustOptions(TrustOptions.wrap(held.trusting(PeerRole.MASTER)))
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3")));
        return options;
    }

    /** Creates a client that does not log a reset connection as an error: that is how a master's crash appears. */
    public static HttpClient client(Vertx vertx, HttpClientOptions options, PoolOptions pool) {
        return vertx.httpClientBuilder()
                .with(options)
                .with(pool)
                .withConnectHandler(connection -> connection.exceptionHandler(
                        error -> LOG.debug("A connection to another master failed.", error)))
                .build();
    }
}
