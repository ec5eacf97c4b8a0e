package io.moorage.trust;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a process shows to others: its key, the certificate for it, and the authority that both sides trust.
 *
 * @param certificate issued by the authority
 */
public record Identity(PrivateKey key, X509Certificate certificate, X509Certificate authority) {
    /** How long before its issue a certificate is valid, because the clocks of hosts differ. */
    static final Duration BACKDATING = Duration.ofMinutes(10);

    private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35"; // RFC 5280, section 4.2.1.1
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z ]+)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");

    /** A key for a certificate that is yet to be issued. */
    public static KeyPair newKey() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support the P-256 curve.", e);
        }
    }

    /**
     * Whom the certificate names.
     *
     * @throws IllegalStateException if it names nobody, which no authority of ours issues
     */
    public Peer peer() {
        return Certificates.peer(certificate)
                .orElseThrow(() -> new IllegalStateException("The certificate does not identify a peer."));
    }

    /** Whether clients that know nothing of roles take it for that address. */
    public boolean names(String address) {
        return addresses().contains(address);
    }

    /** Returns the IP addresses that the certificate covers. */
    public List<String> addresses() {
        return Certificates.addresses(certificate);
    }

    /** Returns whether the certificate has the authority key identifier, which strict clients require. */
    public boolean identifiesAuthorityKey() {
        return certificate.getExtensionValue(AUTHORITY_KEY_IDENTIFIER) != null;
    }

    public Instant expires() {
        return certificate.getNotAfter().toInstant();
    }

    /** Returns the time from the certificate's issue to its expiry. */
    public Duration lifetime() {
        return Duration.between(certificate.getNotBefore().toInstant(), expires())
                .minus(BACKDATING);
    }

    /** Returns whether renewal is due: a third of the lifetime has passed, or the clock was set back to before its start. */
    public boolean ages(Instant now) {
        return now.plus(lifetime().multipliedBy(2).dividedBy(3)).isAfter(expires())
                || now.isBefore(certificate.getNotBefore().toInstant());
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @throws NoSuchFileException if there is none
     * @throws IOException with a sentence if it is none, or if others may read it
     */
    public static Identity read(Path file) throws IOException {
        OwnedFile.verify(file, "The agent identity", "If someone else may have read it, mark the agent gone.");
        PrivateKey key = null;
        var certificates = new ArrayList<X509Certificate>();
        var blocks = BLOCK.matcher(Files.readString(file));
        try {
            while (blocks.find()) {
                var content = Base64.getMimeDecoder().decode(blocks.group(2));
                if (blocks.group(1).equals("PRIVATE KEY")) {
                    key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(content));
                } else {
                    certificates.add(Certificates.decode(content));
                }
            }
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            key = null;
        }
        if (key == null || certificates.size() != 2) {
            throw new IOException(
                    "'%s' is not a valid identity file: expected a key and two certificates. Delete it. %s"
                            .formatted(file, Readmission.ADVICE));
        }
        return new Identity(key, certificates.get(0), certificates.get(1));
    }

    /** In place of what was there; on disk when this returns, and open to its owner alone. */
    public void write(Path file) throws IOException {
        OwnedFile.replace(
                file,
                Certificates.pem("PRIVATE KEY", key.getEncoded())
                        + Certificates.pem(certificate)
                        + Certificates.pem(authority));
    }

    @Override
    public String toString() {
        return "Identity[%s until %s]".formatted(Certificates.peer(certificate), expires());
    }
}
