package io.moorage.master.server;

import io.moorage.trust.CertificateFiles;
import java.util.Optional;

/**
 * The TLS settings of a master's HTTP port.
 *
 * @param certificate the operator's certificate, or empty to present one from the cluster's CA
 */
public record HttpsConfig(Optional<CertificateFiles> certificate) {
    public static final HttpsConfig DEFAULT = new HttpsConfig(Optional.empty());
}
