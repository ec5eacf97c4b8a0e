package io.moorage.master.certificates;

import io.moorage.trust.Pem;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/** A certificate chain and the private key that matches it, read from one PEM text. */
record PemBundle(CertificateChain chain, PrivateKey key) {
    private static final int RSA_BITS_MIN = 2_048;
    private static final int RSA_BITS_MAX = 8_192;
    private static final int EC_BITS_MIN = 256;

    /** The text is unusable. The message continues "Cannot use the secret: ", and never quotes the text. */
    static final class InvalidException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidException(String message) {
            super(message);
        }
    }

    @SuppressWarnings("UnusedException") // The parsers' messages may quote the text.
    static PemBundle parse(String text) throws InvalidException {
        var certificates = new ArrayList<X509Certificate>();
        var keys = new ArrayList<PrivateKeyInfo>();
        try (var parser = new PEMParser(new StringReader(Pem.separate(text)))) {
            for (var part = parser.readObject(); part != null; part = parser.readObject()) {
                if (part instanceof X509CertificateHolder certificate) {
                    certificates.add(new JcaX509CertificateConverter().getCertificate(certificate));
                } else if (part instanceof PEMKeyPair pair) {
                    keys.add(pair.getPrivateKeyInfo());
                } else if (part instanceof PrivateKeyInfo key) {
                    keys.add(key);
                } else if (part instanceof PEMEncryptedKeyPair || part instanceof PKCS8EncryptedPrivateKeyInfo) {
                    throw new InvalidException("the private key is encrypted; decrypt it with 'openssl pkey'");
                }
            }
            if (certificates.isEmpty() || keys.size() != 1) {
                throw new InvalidException(
                        "it must be PEM with a certificate and one private key, but has %d certificates and %d keys"
                                .formatted(certificates.size(), keys.size()));
            }
            var key = matching(keys.getFirst(), certificates.getFirst().getPublicKey());
            checkOrder(certificates);
            return new PemBundle(CertificateChain.of(certificates), key);
        } catch (IOException | GeneralSecurityException | RuntimeException | StackOverflowError e) {
            throw new InvalidException("it is malformed PEM, or has a damaged certificate or key");
        }
    }

    @SuppressWarnings("UnusedException") // As above.
    private static PrivateKey matching(PrivateKeyInfo encoded, PublicKey certified)
            throws InvalidException, IOException {
        var algorithm = signatureAlgorithm(certified);
        try {
            var key = KeyFactory.getInstance(certified.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(encoded.getEncoded()));
            var signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            var signed = signature.sign();
            signature.initVerify(certified);
            if (signature.verify(signed)) {
                return key;
            }
        } catch (GeneralSecurityException ignored) {
            // A key of another type or size.
        }
        throw new InvalidException("the private key does not match the first certificate");
    }

    private static String signatureAlgorithm(PublicKey key) throws InvalidException {
        if (key instanceof RSAPublicKey rsa
                && key.getAlgorithm().equals("RSA")
                && rsa.getModulus().bitLength() >= RSA_BITS_MIN
                && rsa.getModulus().bitLength() <= RSA_BITS_MAX) {
            return "SHA256withRSA";
        }
        if (key instanceof ECPublicKey ec && ec.getParams().getOrder().bitLength() >= EC_BITS_MIN) {
            return "SHA256withECDSA";
        }
        throw new InvalidException("the key must be RSA with %d to %d bits, or ECDSA with P-256, P-384 or P-521"
                .formatted(RSA_BITS_MIN, RSA_BITS_MAX));
    }

    /** Java's key stores, which the proxy uses, accept no other chain. */
    private static void checkOrder(List<X509Certificate> chain) throws InvalidException {
        for (int i = 1; i < chain.size(); i++) {
            if (!chain.get(i - 1).getIssuerX500Principal().equals(chain.get(i).getSubjectX500Principal())
                    || chain.indexOf(chain.get(i)) != i) {
                throw new InvalidException(
                        "certificate %d is not the issuer of the one before it; list each once, in order"
                                .formatted(i + 1));
            }
        }
    }

    @Override
    public String toString() {
        return "PemBundle[%s]".formatted(chain.digest());
    }
}
