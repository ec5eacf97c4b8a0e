package io.moorage.master.server;

import io.moorage.trust.AnyCertificate;
import io.moorage.trust.AuthorityFormat;
import io.moorage.trust.CertificateFiles;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.NativeCrypto;
import io.moorage.trust.OperatorCertificate;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS setup of a master's HTTP port. */
final class ServerTls {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(30);

    /** The TLS 1.3 suites, and the TLS 1.2 suites that RFC 9325 recommends (section 4.2). */
    private static final List<String> CIPHER_SUITES = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

    private ServerTls() {}

    /** Enables TLS. A client certificate is optional here, and is verified by the routes that need one. */
    static void configure(Vertx vertx, HttpServerOptions options, HttpsConfig config, MasterTrust trust)
            throws IOException {
        if (trust.secret().authorityFormat() == AuthorityFormat.LEGACY) {
            LOG.warn(
                    "Strict clients such as Python 3.13 reject this cluster's CA certificate. Reissue it with 'moor cluster rotate'.");
        }
        NativeCrypto.install();
        var keys = config.certificate().isPresent()
                ? operatorKeys(vertx, config.certificate().get(), trust)
                : trust.keys();
        // Netty's TLS initialization takes half a second, which would block an event loop at the first connection.
        SslContextBuilder.forServer(keys).sslProvider(SslProvider.JDK).build();
        options.setSsl(true)
                // The default of 10 s is too short for a cold JVM on a slow host.
                .setSslHandshakeTimeout(HttpEndpoint.IDLE_SECONDS)
                .setUseAlpn(false) // WebSockets need HTTP/1.1.
                .setKeyCertOptions(KeyCertOptions.wrap(keys))
                .setTrustOptions(
                        TrustOptions.wrap(new AnyCertificate(trust.authority().certificate())))
                .setClientAuth(ClientAuth.REQUEST)
                .setEnabledSecureTransportProtocols(protocols(false));
        CIPHER_SUITES.forEach(options::addEnabledCipherSuite);
    }

    static Set<String> protocols(boolean allowTls12) {
        return allowTls12 ? Set.of("TLSv1.2", "TLSv1.3") : Set.of("TLSv1.3");
    }

    private static IdentityKeys operatorKeys(Vertx vertx, CertificateFiles files, MasterTrust trust)
            throws IOException {
        var certificate = new OperatorCertificate(files, trust.authority(), InstantSource.system());
        logLoaded(files, certificate.expires());
        vertx.setPeriodic(
                RELOAD_INTERVAL.toMillis(),
                timer -> vertx.executeBlocking(certificate::reload)
                        .onSuccess(changed -> {
                            if (changed) {
                                logLoaded(files, certificate.expires());
                            }
                        })
                        .onFailure(error -> LOG.warn("{} The previous certificate stays in use.", error.getMessage())));
        return certificate.keys();
    }

    /** An expired certificate is not fatal, because agents and the CLI still accept the master. */
    private static void logLoaded(CertificateFiles files, Instant expires) {
        if (expires.isBefore(InstantSource.system().instant())) {
            LOG.warn("The HTTPS certificate '{}' expired at {}. Renew it.", files.certificate(), expires);
        } else {
            LOG.info("Loaded the HTTPS certificate '{}'; valid until {}.", files.certificate(), expires);
        }
    }
}
