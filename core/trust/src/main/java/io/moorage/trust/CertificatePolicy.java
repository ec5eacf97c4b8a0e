package io.moorage.trust;

import java.time.Duration;

/**
 * How masters issue certificates to themselves and to agents.
 *
 * @param ttl the lifetime of each certificate
 * @param renewExpired whether an agent may renew a certificate that has expired
 */
public record CertificatePolicy(Duration ttl, boolean renewExpired) {
    public static final CertificatePolicy DEFAULT = new CertificatePolicy(TrustedPeers.CERTIFICATE_LIFE, false);
}
