package io.moorage.trust;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;

/**
 * What makes a process a master of its cluster: 32 random bytes in a file that only its owner may read. Immutable; its text never
 * shows it.
 */
public final class ClusterSecret {
    private static final String VERSION_1 = "moorage-cluster-secret-1";
    private static final int SECRET_BYTES = 32;
    private static final int FILE_BYTES_MAX = 1024;
    /** Keys of other programs that begin with the same bytes, by whatever accident, are still others. */
    private static final byte[] SALT = "moorage".getBytes(StandardCharsets.US_ASCII);

    private final byte[] secret;
    private final AuthorityFormat authorityFormat;

    private ClusterSecret(byte[] secret, AuthorityFormat authorityFormat) {
        this.secret = secret;
        this.authorityFormat = authorityFormat;
    }

    /**
     * Writes a new one, on disk when this returns.
     *
     * @throws IOException with a sentence if the file is there: who overwrites a secret locks a cluster out of itself
     */
    public static ClusterSecret create(Path file) throws IOException {
        return create(file, AuthorityFormat.UNIQUE);
    }

    /** Returns a new secret that is in no file yet. */
    public static ClusterSecret random() {
        var secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return new ClusterSecret(secret, AuthorityFormat.UNIQUE);
    }

    /** Creates a secret with the given CA format. */
    public static ClusterSecret create(Path file, AuthorityFormat format) throws IOException {
        var created = new ClusterSecret(random().secret, format);
        try {
            OwnedFile.create(file, created.encoded());
        } catch (FileAlreadyExistsException e) {
            throw new IOException(
                    "'%s' already exists, and replacing a cluster secret would lock out the cluster's masters and agents. Use the existing secret, or specify another file."
                            .formatted(file),
                    e);
        }
        return created;
    }

    /**
     * Switches a secret file from the legacy CA certificate to the rotated one.
     *
     * @return false if the file does not specify the legacy certificate, and was left unchanged
     */
    public static boolean rotateAuthority(Path file) throws IOException {
        var current = read(file);
        if (current.authorityFormat != AuthorityFormat.LEGACY) {
            return false;
        }
        OwnedFile.replace(file.toRealPath(), new ClusterSecret(current.secret, AuthorityFormat.ROTATED).encoded());
        return true;
    }

    public AuthorityFormat authorityFormat() {
        return authorityFormat;
    }

    /** Writes this secret to a new file, which is on disk when this returns. */
    public void writeTo(Path file) throws IOException {
        OwnedFile.create(file, encoded());
    }

    /** Returns the content of its file. */
    public String encoded() {
        return "%s %s%s%n"
                .formatted(
                        VERSION_1,
                        Base64.getUrlEncoder().withoutPadding().encodeToString(secret),
                        authorityFormat.suffix());
    }

    /**
     * Reads the secret of a cluster that exists.
     *
     * @throws IOException with a sentence if there is none, if it is none, or if others than its owner may read or change it
     */
    public static ClusterSecret read(Path file) throws IOException {
        try {
            OwnedFile.verify(
                    file,
                    "The cluster secret",
                    "If someone else may have read it, create a new secret: it grants access to every host.");
            return parse(file, text(file));
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "Cluster secret '%s' not found. Copy it from one of the cluster's masters, or create one for a new cluster with 'moor cluster init'."
                            .formatted(file),
                    e);
        }
    }

    private static String text(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.US_ASCII).strip();
        }
    }

    /** Reads the result of {@link #encoded} without its line break. The file is named only in errors. */
    public static ClusterSecret parse(Path file, String text) throws IOException {
        var parts = text.split(" ", 3);
        var suffix = parts.length == 3 ? " " + parts[2] : "";
        var format = Arrays.stream(AuthorityFormat.values())
                .filter(known -> known.suffix().equals(suffix))
                .findFirst();
        if (parts.length >= 2 && parts[0].equals(VERSION_1) && format.isPresent()) {
            try {
                var secret = Base64.getUrlDecoder().decode(parts[1]);
                if (secret.length == SECRET_BYTES) {
                    return new ClusterSecret(secret, format.get());
                }
            } catch (IllegalArgumentException e) {
                // Not even base64; said below. The cause would quote what may be a secret.
            }
        }
        throw new IOException(
                "'%s' is not a valid cluster secret: the file is truncated, has the wrong format or was written by a newer version. Copy it again from one of the cluster's masters."
                        .formatted(file));
    }

    /**
     * The key for one purpose: 32 bytes, the same on every master of the cluster, by HKDF-SHA-256 (RFC 5869).
     *
     * @param purpose such as "tokens"; two uses never share one
     */
    public byte[] derive(String purpose) {
        return Hkdf.derive(secret, SALT, purpose.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "ClusterSecret";
    }
}
