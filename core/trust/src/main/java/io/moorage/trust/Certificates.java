package io.moorage.trust;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Certificates as text and as what they say. */
public final class Certificates {
    private static final int URI_NAME = 6; // RFC 5280, section 4.2.1.6
    private static final int ADDRESS_NAME = 7;

    private Certificates() {}

    /** As {@code curl --cacert} and browsers read it. */
    public static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateException e) {
            throw new IllegalStateException("Cannot encode the certificate.", e);
        }
    }

    static String pem(String kind, byte[] content) {
        var encoder = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(kind, encoder.encodeToString(content), kind);
    }

    /**
     * Reads one.
     *
     * @throws IllegalArgumentException with a sentence if the text is no certificate
     */
    public static X509Certificate parse(String pem) {
        return decode(pem.getBytes(StandardCharsets.US_ASCII));
    }

    static X509Certificate decode(byte[] content) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(content));
        } catch (CertificateException e) {
            throw new IllegalArgumentException("Cannot parse the certificate.", e);
        }
    }

    /** SHA-256 of its public key, in hex. Two certificates of one authority have the same. */
    public static String fingerprint(X509Certificate certificate) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of()
                    .formatHex(digest.digest(certificate.getPublicKey().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support SHA-256.", e);
        }
    }

    /** The IP addresses at which it is good. */
    static List<String> addresses(X509Certificate certificate) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.get(0).equals(ADDRESS_NAME))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /** Who it is for, whoever issued it; empty if it names nobody, or several. */
    static Optional<Peer> peer(X509Certificate certificate) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            if (names == null) {
                return Optional.empty();
            }
            var peers = names.stream()
                    .filter(name -> name.get(0).equals(URI_NAME))
                    .flatMap(name -> Peer.parse(String.valueOf(name.get(1))).stream())
                    .toList();
            return peers.size() == 1 ? Optional.of(peers.getFirst()) : Optional.empty();
        } catch (CertificateParsingException e) {
            return Optional.empty();
        }
    }
}
