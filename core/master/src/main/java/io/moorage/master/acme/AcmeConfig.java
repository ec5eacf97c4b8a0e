package io.moorage.master.acme;

import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The ACME service from which the leader orders the certificates of routes.
 *
 * @param authorities the issuers of the service's own HTTPS certificate; empty for those that the host trusts
 * @param wildcards each {@code *.DOMAIN}, in lower case
 * @param dns how their challenges are answered
 */
public record AcmeConfig(
        URI directory,
        Optional<String> email,
        List<X509Certificate> authorities,
        List<String> wildcards,
        Optional<DnsChallenge> dns) {
    public AcmeConfig {
        authorities = List.copyOf(authorities);
        wildcards = List.copyOf(wildcards);
    }
}
