package io.moorage.trust;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * For clients that know authorities by their fingerprints alone, as a join token names one: takes masters of those. A master shows its
 * authority's certificate beside its own.
 */
public final class KnownAuthorities extends CertificateCheck {
    private final Set<String> fingerprints;
    private final InstantSource clock;

    /** @param fingerprints as {@link Certificates#fingerprint} gives them */
    public KnownAuthorities(Set<String> fingerprints, InstantSource clock) {
        this.fingerprints = Set.copyOf(fingerprints);
        this.clock = clock;
    }

    /** What the JDK's clients take. They show no certificate of their own. */
    public SSLContext context() {
        try {
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {this}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support TLS 1.3.", e);
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    @Override
    void checkClient(X509Certificate... chain) throws CertificateException {
        throw new CertificateException("This trust manager is for clients only.");
    }

    @Override
    void checkServer(X509Certificate... chain) throws CertificateException {
        var authority = chain[chain.length - 1];
        if (!fingerprints.contains(Certificates.fingerprint(authority))) {
            throw new CertificateException(
                    "The server presented certificate authority %s, which is not trusted. Run 'moor cluster authority' on a master's host to get the correct one."
                            .formatted(Certificates.fingerprint(authority)));
        }
        new TrustedPeers(authority, Set.of(PeerRole.MASTER), clock).checkServer(chain);
    }
}
