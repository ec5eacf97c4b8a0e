package io.moorage.discovery.traefik;

import io.moorage.discovery.proxy.HostCertificates.Loaded;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificates from secrets that Traefik may have. Traefik uses a certificate for every name in it, whichever router
 * brought it. So a certificate needs a trusted issuer, or else a grant of all its names. Neither depends on other apps.
 *
 * <p>To trust a private authority, start the ingress with {@code MOOR_JAVA_OPTS=-Djavax.net.ssl.trustStore=FILE}.
 *
 * @param problems by host name
 */
record SecretCertificates(List<Pem> served, Map<String, String> problems) {
    static final SecretCertificates NONE = new SecretCertificates(List.of(), Map.of());

    /** The types of a DNS name and an address in {@code subjectAltName}; RFC 5280, section 4.2.1.6. */
    private static final Set<Integer> NAME_TYPES = Set.of(2, 7);

    private static final Pattern NAME = Pattern.compile("[\\w.*:-]+");

    record Pem(String chain, String key) {
        @Override
        public String toString() {
            return "Pem[redacted]";
        }
    }

    /** @param trusted tells whether clients would accept a chain's issuer */
    static SecretCertificates of(
            Map<String, Loaded> byHost, RouteTable routes, Predicate<List<X509Certificate>> trusted) {
        var served = new TreeMap<String, Pem>();
        var problems = new HashMap<String, String>();
        byHost.forEach((host, loaded) -> {
            var granted = Optional.ofNullable(routes.tls().get(host))
                    .filter(claim -> claim.role().equals(loaded.role()))
                    .map(RouteTable.TlsClaim::grantedHosts)
                    .orElse(List.of());
            try {
                var foreign = names(loaded.chain().getFirst())
                        .filter(name -> granted.stream().noneMatch(grant -> covers(grant, name)))
                        .findFirst();
                // The masters have checked that an automatic certificate has only its granted name.
                if (loaded.automatic() || foreign.isEmpty() || trusted.test(loaded.chain())) {
                    served.put(loaded.digest(), pem(loaded));
                } else {
                    problems.put(
                            host,
                            ("Its issuer is not trusted, and 'proxy_hosts' does not grant its name '%.253s'. "
                                            + "Use a certificate without that name, or ask an operator.")
                                    .formatted(foreign.get()));
                }
            } catch (GeneralSecurityException | NamingException e) {
                problems.put(host, "Its names cannot be read. Use another certificate.");
            }
        });
        return new SecretCertificates(List.copyOf(served.values()), problems);
    }

    /** A grant is a host name, {@code *.DOMAIN} or {@code *}. */
    private static boolean covers(String grant, String name) {
        var lower = grant.toLowerCase(Locale.ROOT);
        return lower.equals(name) || (lower.matches("\\*(\\..*)?") && name.endsWith(lower.substring(1)));
    }

    /** Returns whether a chain leads to an authority of this JVM's trust store. */
    static boolean isTrusted(List<X509Certificate> chain) {
        try {
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            ((X509TrustManager) factory.getTrustManagers()[0])
                    .checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return true;
        } catch (GeneralSecurityException untrusted) {
            return false;
        }
    }

    /** Traefik also reads the common name, splits names at commas, and ignores case and final dots. */
    private static Stream<String> names(X509Certificate certificate) throws GeneralSecurityException, NamingException {
        var values = new ArrayList<Object>();
        for (var part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
            var common = part.toAttributes().get("CN");
            if (common != null) {
                values.addAll(Collections.list(common.getAll()));
            }
        }
        Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of()).stream()
                .filter(name -> NAME_TYPES.contains((Integer) name.getFirst()))
                .forEach(name -> values.add(name.get(1)));
        if (!values.stream().allMatch(String.class::isInstance)) {
            throw new CertificateParsingException("A name is not text.");
        }
        return values.stream()
                .map(value -> value.toString()
                        .codePoints()
                        .map(Character::toLowerCase)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()))
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(name -> name.strip().replaceFirst("(?<!\\.)\\.++$", ""))
                .filter(NAME.asMatchPredicate());
    }

    private static Pem pem(Loaded loaded) throws GeneralSecurityException {
        var chain = new StringBuilder();
        for (var certificate : loaded.chain()) {
            chain.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        return new Pem(chain.toString(), block("PRIVATE KEY", loaded.key().getEncoded()));
    }

    private static String block(String type, byte[] bytes) {
        var text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, text, type);
    }
}
