package io.moorage.trust;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;

/** The key that encrypts a cluster's backups. It follows from the cluster secret, so every master has it. Immutable. */
public final class RecoveryKey {
    private static final String PREFIX = "moorage-recovery-1-";
    private static final int CHECKSUM_BYTES = 4;
    private static final HexFormat HEX = HexFormat.of();

    private final byte[] key;

    private RecoveryKey(byte[] key) {
        this.key = key;
    }

    public static RecoveryKey of(ClusterSecret secret) {
        return new RecoveryKey(secret.derive("recovery key"));
    }

    /** Reads the result of {@link #text}, in any case and with any white space, or throws an {@link IllegalArgumentException}. */
    public static RecoveryKey parse(String text) {
        var compact = text.replaceAll("[\\s\\h]", "").toLowerCase(Locale.ROOT);
        if (!compact.startsWith(PREFIX)) {
            throw new IllegalArgumentException(
                    "A recovery key starts with '%s'. 'moor cluster recovery-key' prints it for a cluster secret."
                            .formatted(PREFIX));
        }
        var digits = compact.substring(PREFIX.length()).replace("-", "");
        if (digits.length() == 2 * (Hkdf.KEY_BYTES + CHECKSUM_BYTES)
                && digits.chars().allMatch(HexFormat::isHexDigit)) {
            var parsed = new RecoveryKey(HEX.parseHex(digits, 0, 2 * Hkdf.KEY_BYTES));
            if (digits.endsWith(parsed.checksum())) {
                return parsed;
            }
        }
        throw new IllegalArgumentException("The recovery key is mistyped or incomplete: its checksum does not match.");
    }

    /** Returns the key as one line with a checksum. Together with a backup, it grants full access to the cluster. */
    public String text() {
        return PREFIX + (HEX.formatHex(key) + checksum()).replaceAll("(.{8})(?=.)", "$1-");
    }

    /** Writes {@link #text} to a file that only its owner can read. */
    public void writeTo(Path file) throws IOException {
        OwnedFile.replace(file, text() + "\n");
    }

    /** Returns a name for the key that does not reveal it. */
    public String id() {
        return HEX.formatHex(derive("id", new byte[0]), 0, 8);
    }

    /** Returns 32 bytes that depend on the key, the purpose and the input, by HKDF-SHA-256. */
    public byte[] derive(String purpose, byte[] input) {
        return Hkdf.derive(key, purpose.getBytes(StandardCharsets.UTF_8), input);
    }

    private String checksum() {
        return HEX.formatHex(derive("checksum", new byte[0]), 0, CHECKSUM_BYTES);
    }

    @Override
    public String toString() {
        return "RecoveryKey";
    }
}
