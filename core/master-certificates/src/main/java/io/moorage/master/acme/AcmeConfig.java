package io.moorage.master.acme;

import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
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

    public static Optional<AcmeConfig> of(Settings settings) {
        return settings.find(Setting.ACME_DIRECTORY)
                .map(url -> new AcmeConfig(
                        url,
                        settings.find(Setting.ACME_EMAIL),
                        settings.find(Setting.ACME_CA).orElse(List.of()),
                        settings.wildcards(),
                        dnsChallenge(settings)));
    }

    private static Optional<DnsChallenge> dnsChallenge(Settings settings) {
        return settings.find(Setting.ACME_DNS_COMMAND)
                .<DnsPublisher>map(program -> new DnsCommand(program, DnsCommand.TIMEOUT))
                .or(() -> settings.find(Setting.ACME_DNS_SERVER)
                        .flatMap(server -> settings.find(Setting.ACME_DNS_KEY).map(key -> new DnsUpdate(server, key))))
                .map(publisher -> new DnsChallenge(
                        publisher,
                        new DnsLookup(settings.find(Setting.ACME_DNS_RESOLVER)),
                        settings.get(Setting.ACME_DNS_WAIT)));
    }
}
