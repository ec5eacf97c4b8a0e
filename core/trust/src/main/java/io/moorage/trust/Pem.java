package io.moorage.trust;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/** PEM text, which users often join from several files. */
public final class Pem {
    private Pem() {}

    /**
     * Removes comments, and starts each block on its own line. Parsers skip a block after a byte order mark or a missing
     * newline without an error.
     */
    public static String separate(String text) {
        return text.replaceAll("(?m)^[\uFEFF \t]*#.*", "").replaceAll("\uFEFF?-----BEGIN ", "\n-----BEGIN ");
    }

    /** Returns the certificates of the text, which may be none. */
    public static List<X509Certificate> certificates(String text) throws CertificateException {
        var in = new ByteArrayInputStream(separate(text).getBytes(StandardCharsets.UTF_8));
        return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }
}
