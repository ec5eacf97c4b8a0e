package io.moorage.trust;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * Lets every client finish its handshake, for a port that people use as well: whoever shows a certificate that is late or foreign can
 * then be told so in a sentence. It trusts nobody: {@link TrustedPeers#verify} judges what was shown, where it counts.
 */
public final class AnyCertificate extends CertificateCheck {
    private final X509Certificate authority;

    /** @param authority browsers are told that only certificates of its are of use, so they offer no other */
    public AnyCertificate(X509Certificate authority) {
        this.authority = authority;
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[] {authority};
    }

    @Override
    void checkClient(X509Certificate... chain) {}

    @Override
    void checkServer(X509Certificate... chain) throws CertificateException {
        throw new CertificateException(
                "This trust manager is for servers only: a client must verify the server's certificate.");
    }
}
