package io.moorage.master.server;

import io.moorage.trust.CertificateFiles;
import io.moorage.trust.CertificatePolicy;
import java.util.Optional;

/**
 * The TLS settings of a master's HTTP port.
 *
 * @param certificate the operator's certificate, or empty to present one from the cluster's CA
 * @param allowTls12 whether TLS 1.2 is accepted in addition to 1.3
 * @param issued how the cluster's own certificates are issued, for all ports
 */
public record HttpsConfig(Optional<CertificateFiles> certificate, boolean allowTls12, CertificatePolicy issued) {
    public static final HttpsConfig DEFAULT = new HttpsConfig(Optional.empty(), false);

    public HttpsConfig(Optional<CertificateFiles> certificate, boolean allowTls12) {
        this(certificate, allowTls12, CertificatePolicy.DEFAULT);
    }
}
