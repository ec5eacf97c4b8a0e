package io.moorage.trust;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The JDK's six questions about a certificate as the two that they are. As an extended trust manager it is asked alone: the JDK adds no check of
 * host names.
 */
abstract class CertificateCheck extends X509ExtendedTrustManager {
    /** The longest time for which a session can be resumed (RFC 8446, section 4.6.1). */
    private static final Duration RESUMPTION_MAX = Duration.ofDays(7);

    /** @param chain the client's own certificate first */
    abstract void checkClient(X509Certificate... chain) throws CertificateException;

    /** @param chain the server's own certificate first */
    abstract void checkServer(X509Certificate... chain) throws CertificateException;

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkClient(chain);
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        checkClient(chain);
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkClient(chain);
        // A resumed session keeps the certificate of its first handshake, even if the client has renewed it since.
        var session = engine.getHandshakeSession();
        if (session != null) {
            var now = Instant.ofEpochMilli(session.getCreationTime());
            if (now.plus(RESUMPTION_MAX).isAfter(chain[0].getNotAfter().toInstant())
                    || now.isBefore(chain[0].getNotBefore().toInstant())) {
                session.invalidate();
            }
        }
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkServer(chain);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        checkServer(chain);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkServer(chain);
    }
}
