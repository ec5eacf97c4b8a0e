package io.moorage.trust;

import java.time.Duration;

/**
 * How masters issue certificates to themselves and to agents.
 *
 * @param ttl the lifetime of each certificate
 */
public record CertificatePolicy(Duration ttl) {
    public static final CertificatePolicy DEFAULT = new CertificatePolicy(TrustedPeers.CERTIFICATE_LIFE);
}
