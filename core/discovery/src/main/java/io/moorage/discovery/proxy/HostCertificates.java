package io.moorage.discovery.proxy;

import io.moorage.api.retry.BackoffPolicy;
import io.moorage.discovery.catalog.MasterApi;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of each host name, in memory only. The masters validate certificates; one is replaced only by a valid
 * one. Thread-safe.
 *
 * <p>Where the temporary directory forbids executables, {@code MOOR_JAVA_OPTS=-Dio.netty.native.workdir=DIR} lets
 * BoringSSL load.
 */
public final class HostCertificates {
    static final String PATH = "/moorage/v1/certificates";

    private static final Logger LOG = LoggerFactory.getLogger(HostCertificates.class);

    /** Each request for a key is a line in the audit log, so failed ones are repeated less and less often. */
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** Only those with forward secrecy and authenticated encryption. */
    private static final List<String> CIPHERS = List.of(
            "TLS_AES_256_GCM_SHA384",
            "TLS_AES_128_GCM_SHA256",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private static final ApplicationProtocolConfig ALPN = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private final MasterApi masters;
    private final Map<String, Loaded> byHost = new ConcurrentHashMap<>();
    private final Map<String, Retry> retries = new HashMap<>();
    private final Map<String, String> warnings = new HashMap<>();
    private boolean warnedOfProvider;

    /** A certificate of the role, automatic if the masters have ordered it. The digest is that of the chain. */
    public record Loaded(
            String role,
            String digest,
            List<X509Certificate> chain,
            PrivateKey key,
            SslContext context,
            boolean automatic) {
        /** Returns whether a client accepts it for the host name, which is in lower case. */
        boolean covers(String host) {
            var wildcard = "*" + host.substring(Math.max(0, host.indexOf('.')));
            try {
                var names = chain.getFirst().getSubjectAlternativeNames();
                return names != null
                        && names.stream()
                                .anyMatch(name -> name.get(1) instanceof String text
                                        && (text.equalsIgnoreCase(host) || text.equalsIgnoreCase(wildcard)));
            } catch (CertificateParsingException e) {
                return false;
            }
        }
    }

    private record Retry(String digest, Duration pause, long atNanos) {}

    public HostCertificates(MasterApi masters) {
        this.masters = masters;
        // Renegotiation lets a client make the proxy sign again and again.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    }

    Optional<Loaded> find(String host) {
        return Optional.ofNullable(byHost.get(host));
    }

    boolean hasAutomatic(String host) {
        var loaded = byHost.get(host);
        return loaded != null && loaded.automatic();
    }

    public Map<String, Loaded> loaded() {
        return Map.copyOf(byHost);
    }

    /**
     * Loads the certificates of these host names that have changed, and drops all others. Blocks.
     *
     * @param named the host names for which an app names a secret
     * @param candidates the host names that get an automatic certificate if the masters have one
     */
    public synchronized void update(Set<String> named, Set<String> candidates) throws IOException {
        var hosts = new HashSet<>(named);
        hosts.addAll(candidates);
        byHost.keySet().retainAll(hosts);
        retries.keySet().retainAll(hosts);
        warnings.keySet().retainAll(hosts);
        if (hosts.isEmpty()) {
            return;
        }
        var seen = new HashSet<String>();
        for (var state : masters.send("GET", PATH).path("certificates")) {
            var host = state.path("host").asText();
            boolean automatic = state.hasNonNull("acme");
            if ((automatic ? candidates : named).contains(host) && seen.add(host)) {
                var role = state.path("role").asText();
                byHost.computeIfPresent(
                        host, (key, old) -> old.role().equals(role) && (old.automatic() || !automatic) ? old : null);
                if (state.hasNonNull("problem")) {
                    warn(host, state.path("problem").asText());
                } else {
                    loadIfChanged(host, state.path("digest").asText(), automatic);
                }
            }
        }
        byHost.keySet().removeIf(host -> !named.contains(host) && !seen.contains(host));
    }

    private void loadIfChanged(String host, String digest, boolean automatic) {
        var current = byHost.get(host);
        var retry = Optional.ofNullable(retries.get(host))
                .filter(last -> last.digest().equals(digest));
        if (current != null && current.digest().equals(digest)) {
            warnings.remove(host);
        } else if (retry.isEmpty() || System.nanoTime() - retry.get().atNanos() >= 0) {
            try {
                byHost.put(host, load(host, automatic));
                retries.remove(host);
                warnings.remove(host);
                LOG.info("Loaded the certificate for '{}'.", host);
            } catch (IOException e) {
                var pause = retry.map(Retry::pause).map(RETRY::after).orElse(RETRY.first());
                retries.put(host, new Retry(digest, pause, System.nanoTime() + pause.toNanos()));
                warn(host, String.valueOf(e.getMessage()));
            }
        }
    }

    private Loaded load(String host, boolean automatic) throws IOException {
        var json = masters.send("POST", PATH + "/key?host=" + URLEncoder.encode(host, StandardCharsets.UTF_8));
        try {
            var chain = new ArrayList<X509Certificate>();
            for (var encoded : json.path("chain")) {
                var bytes = new ByteArrayInputStream(Base64.getDecoder().decode(encoded.asText()));
                chain.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(bytes));
            }
            var key = KeyFactory.getInstance(chain.getFirst().getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(
                            Base64.getDecoder().decode(json.path("key").asText())));
            var context = SslContextBuilder.forServer(key, chain)
                    .sslProvider(provider())
                    .protocols("TLSv1.3", "TLSv1.2")
                    .ciphers(CIPHERS)
                    .applicationProtocolConfig(ALPN)
                    .build();
            return new Loaded(json.path("role").asText(), json.path("digest").asText(), chain, key, context, automatic);
        } catch (GeneralSecurityException | RuntimeException e) {
            // Without the message, which could quote the key.
            throw new IOException(
                    "Java cannot use it (%s).".formatted(e.getClass().getSimpleName()), e);
        }
    }

    /** Netty unpacks BoringSSL into the temporary directory, so it fails to load if that forbids executables. */
    private SslProvider provider() {
        if (OpenSsl.isAvailable()) {
            return SslProvider.OPENSSL;
        }
        if (!warnedOfProvider) {
            warnedOfProvider = true;
            LOG.warn(
                    "Cannot load BoringSSL; using Java's slower TLS. {}",
                    String.valueOf(OpenSsl.unavailabilityCause()));
        }
        return SslProvider.JDK;
    }

    private void warn(String host, String problem) {
        if (!problem.equals(warnings.put(host, problem))) {
            var effect = byHost.containsKey(host) ? "Keeping the previous one." : "The host has no HTTPS.";
            LOG.warn("Cannot load the certificate for '{}': {} {}", host, problem, effect);
        }
    }
}
