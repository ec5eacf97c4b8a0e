package io.moorage.master.acme;

import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The ACME service from which the leader orders the certificates of routes.
 *
 * @param authorities the issuers of the service's own HTTPS certificate; empty for those that the host trusts
 */
public record AcmeConfig(URI directory, Optional<String> email, List<X509Certificate> authorities) {
    public AcmeConfig {
        authorities = List.copyOf(authorities);
    }
}
