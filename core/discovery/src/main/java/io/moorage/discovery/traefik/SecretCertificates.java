package io.moorage.discovery.traefik;

import io.moorage.discovery.proxy.HostCertificates.Loaded;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The certificates from secrets that Traefik may have. Traefik uses a certificate for every name in it, whichever router
 * brought it, and nobody has checked its issuer. So one that covers another role's host name is withheld.
 *
 * @param problems by host name
 */
record SecretCertificates(List<Pem> served, Map<String, String> problems) {
    static final SecretCertificates NONE = new SecretCertificates(List.of(), Map.of());

    /** The type of a DNS name in {@code subjectAltName}; RFC 5280, section 4.2.1.6. */
    private static final Integer DNS_NAME = 2;

    record Pem(String chain, String key) {
        @Override
        public String toString() {
            return "Pem[redacted]";
        }
    }

    static SecretCertificates of(Map<String, Loaded> byHost, RouteTable routes) {
        var covered = new HashMap<String, List<String>>();
        for (var host : byHost.isEmpty() ? Set.<String>of() : routes.tls().keySet()) {
            for (var name : List.of(host, host.replaceFirst("^[^.]*", "*"))) {
                covered.computeIfAbsent(name, key -> new ArrayList<>()).add(host);
            }
        }
        var served = new TreeMap<String, Pem>();
        var problems = new HashMap<String, String>();
        byHost.forEach((host, loaded) -> {
            try {
                boolean foreign = names(loaded.chain().getFirst()).stream()
                        .flatMap(name -> covered.getOrDefault(name, List.of()).stream())
                        .anyMatch(other -> isForeign(other, loaded, byHost, routes));
                if (foreign) {
                    problems.put(
                            host, "It also covers a host name of another role. Use a certificate without that name.");
                } else {
                    served.put(loaded.digest(), pem(loaded));
                }
            } catch (GeneralSecurityException e) {
                problems.put(host, "Its names cannot be read. Use another certificate.");
            }
        });
        return new SecretCertificates(List.copyOf(served.values()), problems);
    }

    /** Roles may share a wildcard certificate, if each has a copy. */
    private static boolean isForeign(String host, Loaded own, Map<String, Loaded> byHost, RouteTable routes) {
        return Optional.ofNullable(routes.tls().get(host))
                        .filter(claim -> !claim.role().equals(own.role()))
                        .isPresent()
                && Optional.ofNullable(byHost.get(host))
                        .filter(theirs -> theirs.digest().equals(own.digest()))
                        .isEmpty();
    }

    /** Traefik also reads the common name, splits names at commas, and ignores case and final dots. */
    private static Set<String> names(X509Certificate certificate) throws GeneralSecurityException {
        var text = new StringBuilder(certificate.getSubjectX500Principal().getName());
        Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of()).stream()
                .filter(name -> DNS_NAME.equals(name.getFirst()))
                .forEach(name -> text.append(',').append(name.get(1)));
        var lower = new StringBuilder();
        text.codePoints().map(Character::toLowerCase).forEach(lower::appendCodePoint);
        var names = new HashSet<String>();
        for (var name : lower.toString().split("[^\\w.*-]+", -1)) {
            int end = name.length();
            while (end > 0 && name.charAt(end - 1) == '.') {
                end--;
            }
            names.add(name.substring(0, end));
        }
        return names;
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
