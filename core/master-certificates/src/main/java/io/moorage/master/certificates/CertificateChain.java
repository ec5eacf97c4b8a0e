package io.moorage.master.certificates;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The public half of a {@link PemBundle}.
 *
 * @param encoded the certificates in base64
 * @param names the DNS names of the first certificate, in lower case
 */
record CertificateChain(
        List<String> encoded,
        String digest,
        String subject,
        String serial,
        List<String> names,
        Instant notBefore,
        Instant notAfter) {
    private static final int DNS_NAME = 2;

    /** Accepts a certificate that was issued a moment ago on a host whose clock is ahead. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    static CertificateChain of(List<X509Certificate> certificates) throws GeneralSecurityException {
        var digest = MessageDigest.getInstance("SHA-256");
        var encoded = new ArrayList<String>();
        for (var certificate : certificates) {
            digest.update(certificate.getEncoded());
            encoded.add(Base64.getEncoder().encodeToString(certificate.getEncoded()));
        }
        var own = certificates.getFirst();
        Collection<List<?>> alternatives = Objects.requireNonNullElse(own.getSubjectAlternativeNames(), List.of());
        return new CertificateChain(
                List.copyOf(encoded),
                HexFormat.of().formatHex(digest.digest()),
                own.getSubjectX500Principal().getName(),
                own.getSerialNumber().toString(16),
                alternatives.stream()
                        .filter(name -> name.getFirst().equals(DNS_NAME))
                        .map(name -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
                        .toList(),
                own.getNotBefore().toInstant(),
                own.getNotAfter().toInstant());
    }

    /** Returns why clients would not accept it for the host name, whichever authorities they trust. */
    Optional<String> problem(String host, Instant now) {
        if (now.isAfter(notAfter)) {
            return Optional.of("the certificate expired at " + notAfter);
        }
        if (now.plus(CLOCK_SKEW).isBefore(notBefore)) {
            return Optional.of("the certificate is not valid before " + notBefore);
        }
        int dot = host.indexOf('.');
        if (names.contains(host) || (dot > 0 && names.contains("*" + host.substring(dot)))) {
            return Optional.empty();
        }
        return Optional.of(
                names.isEmpty()
                        ? "the certificate has no DNS name in subjectAltName"
                        : "the certificate is only for %.200s"
                                .formatted(String.join(", ", names).replaceAll("[^ -~]", "?")));
    }
}
