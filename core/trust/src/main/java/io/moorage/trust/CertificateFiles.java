package io.moorage.trust;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/**
 * The PEM files of an operator's HTTPS certificate. Both paths may name the same file.
 *
 * @param certificate the server certificate, followed by its intermediates
 * @param key an unencrypted RSA, EC or EdDSA key in PKCS #8, PKCS #1 or SEC 1 format
 */
public record CertificateFiles(Path certificate, Path key) {
    /** Java clients accept ten certificates, and a master adds two. */
    private static final int CHAIN_MAX = 8;

    private static final int FILE_BYTES_MAX = 1 << 20;
    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

    CertifiedKey read() throws IOException {
        var chain = chain();
        var publicKey = chain.getFirst().getPublicKey();
        var algorithm = SIGNATURES.get(publicKey.getAlgorithm());
        if (algorithm == null) {
            throw invalid(
                    certificate, "%s keys are not supported. Use RSA, EC or EdDSA".formatted(publicKey.getAlgorithm()));
        }
        var mismatch = invalid(
                key,
                "the key does not match the first certificate in '%s'. Put the server certificate first, and use its key"
                        .formatted(certificate));
        try {
            var privateKey = KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(keyInfo().getEncoded()));
            var signature = Signature.getInstance(algorithm);
            signature.initSign(privateKey);
            signature.update(publicKey.getEncoded());
            var signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(publicKey.getEncoded());
            if (signature.verify(signed)) {
                return new CertifiedKey(privateKey, chain);
            }
        } catch (GeneralSecurityException e) {
            mismatch.initCause(e);
        }
        throw mismatch;
    }

    private List<X509Certificate> chain() throws IOException {
        var chain = new ArrayList<X509Certificate>();
        for (var block : blocks(certificate)) {
            if (block instanceof X509CertificateHolder holder) {
                chain.add(Certificates.decode(holder.getEncoded()));
            }
        }
        if (chain.isEmpty() || chain.size() > CHAIN_MAX) {
            throw invalid(
                    certificate, "expected 1 to %d PEM certificates, but found %d".formatted(CHAIN_MAX, chain.size()));
        }
        return chain;
    }

    private PrivateKeyInfo keyInfo() throws IOException {
        for (var block : blocks(key)) {
            if (block instanceof PrivateKeyInfo info) {
                return info;
            }
            if (block instanceof PEMKeyPair pair) {
                return pair.getPrivateKeyInfo();
            }
        }
        throw invalid(key, "the file has no unencrypted PEM private key. Convert the key with 'openssl pkey'");
    }

    private static List<Object> blocks(Path file) throws IOException {
        var blocks = new ArrayList<Object>();
        try (var in = Files.newInputStream(file)) {
            var text = Pem.separate(new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8));
            if (text.contains("\0")) {
                throw new IllegalArgumentException("it is not UTF-8 text");
            }
            var parser = new PEMParser(new StringReader(text));
            for (var block = parser.readObject(); block != null; block = parser.readObject()) {
                blocks.add(block);
            }
        } catch (NoSuchFileException e) {
            throw invalid(file, "the file does not exist");
        } catch (AccessDeniedException e) {
            throw invalid(file, "permission denied");
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            throw invalid(file, "not a valid PEM file (%s)".formatted(e.getMessage()));
        }
        return blocks;
    }

    private static IOException invalid(Path file, String cause) {
        return new IOException("Cannot load '%s' for HTTPS: %s.".formatted(file, cause));
    }
}
