package io.moorage.trust;

import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Lets in who has a certificate of the cluster's authority for one of these roles. The authority signs each certificate itself, so there
 * is no chain to follow; a host's name says nothing, for a master may move, and no agent can have a certificate that names a master.
 */
public final class TrustedPeers extends CertificateCheck {
    /** Defined here so that clients do not load {@link Authority}, which needs Bouncy Castle. */
    public static final Duration CERTIFICATE_LIFE = Duration.ofDays(90);

    private final X509Certificate authority;
    private final Set<PeerRole> roles;
    private final InstantSource clock;

    public TrustedPeers(X509Certificate authority, Set<PeerRole> roles, InstantSource clock) {
        this.authority = authority;
        this.roles = Set.copyOf(roles);
        this.clock = clock;
    }

    /**
     * Who the other side is.
     *
     * @param chain its own certificate first; TLS has proven that it has the key
     * @throws CertificateException with a sentence that says why it may not act as any of the roles
     */
    public Peer verify(Certificate... chain) throws CertificateException {
        return verifyAt(clock.instant(), chain);
    }

    /**
     * Verifies the peer of a connection. As usual in TLS, the certificate must have been valid at the handshake: a busy
     * connection can outlive it.
     */
    public Peer verify(SSLSession session) throws CertificateException {
        return verifyAt(Instant.ofEpochMilli(session.getCreationTime()), presented(session));
    }

    /** Returns the peer's certificates, its own first, or none. */
    public static Certificate[] presented(SSLSession session) {
        try {
            return session.getPeerCertificates();
        } catch (SSLPeerUnverifiedException none) {
            return new Certificate[0];
        }
    }

    private Peer verifyAt(Instant now, Certificate... chain) throws CertificateException {
        var peer = verifyIgnoringDates(chain);
        var certificate = (X509Certificate) chain[0];
        if (now.isAfter(certificate.getNotAfter().toInstant())) {
            throw new CertificateExpiredException("The certificate of %s expired at %s. %s"
                    .formatted(
                            peer,
                            certificate.getNotAfter().toInstant(),
                            peer.role() == PeerRole.AGENT
                                    ? Readmission.ADVICE
                                    : "Synchronize the clocks of both hosts."));
        }
        // The authority never postdates, so a later start means that a clock was wrong. Rejecting the peer would also
        // block its renewal.
        if (now.plus(CERTIFICATE_LIFE).isBefore(certificate.getNotBefore().toInstant())) {
            throw new CertificateException(
                    "The certificate of %s is not valid until %s, and the local time is %s. Synchronize the clocks of both hosts."
                            .formatted(peer, certificate.getNotBefore().toInstant(), now));
        }
        return peer;
    }

    /** Verifies only the issuer and the role, for the renewal of an expired certificate. */
    public Peer verifyIgnoringDates(Certificate... chain) throws CertificateException {
        if (chain.length == 0 || !(chain[0] instanceof X509Certificate certificate)) {
            throw new CertificateException(
                    "No certificate was presented, but one issued by this cluster is required. Run 'moor cluster token' on a master's host, then 'moor agent join TOKEN'.");
        }
        try {
            certificate.verify(authority.getPublicKey());
        } catch (GeneralSecurityException e) {
            throw new CertificateException(
                    "The certificate is from another cluster or an unknown authority: it was issued by '%s'. Join this cluster with a token from one of its masters."
                            .formatted(printable(
                                    certificate.getIssuerX500Principal().getName())),
                    e);
        }
        var peer = Certificates.peer(certificate)
                .orElseThrow(() -> new CertificateException(
                        "The certificate has no role that this version recognizes. Upgrade the older side."));
        if (!roles.contains(peer.role())) {
            throw new CertificateException("The certificate belongs to %s, which is not allowed to act as %s."
                    .formatted(
                            peer,
                            String.join(
                                    " or ",
                                    roles.stream().map(PeerRole::word).sorted().toList())));
        }
        return peer;
    }

    /** A stranger chose it. */
    private static String printable(String name) {
        return name.substring(0, Math.min(100, name.length())).replaceAll("[^ -~]", "?");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[] {authority};
    }

    @Override
    void checkClient(X509Certificate... chain) throws CertificateException {
        verify(chain);
    }

    @Override
    void checkServer(X509Certificate... chain) throws CertificateException {
        if (roles.contains(PeerRole.MASTER)) {
            // A master with an operator's certificate also sends a cluster certificate for the same key.
            for (var certificate : chain) {
                if (Certificates.peer(certificate)
                                .filter(peer -> peer.role() == PeerRole.HTTPS)
                                .isPresent()
                        && certificate.getPublicKey().equals(chain[0].getPublicKey())) {
                    new TrustedPeers(authority, Set.of(PeerRole.HTTPS), clock).verify(certificate);
                    return;
                }
            }
        }
        verify(chain);
    }
}
