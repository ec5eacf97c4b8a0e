package io.moorage.trust;

import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;

/**
 * Lets in who has a certificate of the cluster's authority for one of these roles. The authority signs each certificate itself, so there
 * is no chain to follow; a host's name says nothing, for a master may move, and no agent can have a certificate that names a master.
 */
public final class TrustedPeers extends CertificateCheck {
    /** Defined here so that clients do not load {@link Authority}, which needs Bouncy Castle. */
    static final Duration CERTIFICATE_LIFE = Duration.ofDays(90);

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
        var now = clock.instant();
        if (now.isAfter(certificate.getNotAfter().toInstant())) {
            throw new CertificateException(("The certificate of %s expired at %s. " + Readmission.ADVICE)
                    .formatted(peer, certificate.getNotAfter().toInstant()));
        }
        // The authority never postdates, so a later start means that a clock was wrong. Rejecting the peer would also
        // block its renewal.
        if (now.plus(CERTIFICATE_LIFE).isBefore(certificate.getNotBefore().toInstant())) {
            throw new CertificateException(
                    "The certificate of %s is not valid until %s, and the local time is %s. Synchronize the clocks of both hosts."
                            .formatted(peer, certificate.getNotBefore().toInstant(), now));
        }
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
