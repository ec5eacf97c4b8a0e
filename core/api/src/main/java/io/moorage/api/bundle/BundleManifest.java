package io.moorage.api.bundle;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The list of a bundle's parts. Their concatenation is a sequence of {@link BundleEntry} records. Bundles of one role share
 * equal parts, so a client chooses boundaries that stay in place when other files change.
 */
@Experimental
public record BundleManifest(Role role, List<Part> parts) {
    public static final int PART_BYTES_MAX = 4 << 20;
    public static final int PARTS_MAX = 65_536;

    private static final String HEADER = "moorage-bundle 1";
    private static final String ID_PREFIX = "sha256:";
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    /** A part, named by the SHA-256 of its bytes in lower-case hexadecimal. */
    @Experimental
    public record Part(String sha256, int size) {
        public Part {
            if (!isDigest(sha256) || size < 1 || size > PART_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "A part needs a SHA-256 in lower-case hexadecimal and a size of 1 to %d bytes."
                                .formatted(PART_BYTES_MAX));
            }
        }

        public static Part of(byte[] content) {
            return new Part(digest(content), content.length);
        }
    }

    public BundleManifest {
        parts = List.copyOf(parts);
        if (parts.size() > PARTS_MAX) {
            throw new IllegalArgumentException("Too many parts: %d (limit %d).".formatted(parts.size(), PARTS_MAX));
        }
    }

    /** Returns the bundle's ID: {@code sha256:} and the digest of {@link #encode}. */
    public String id() {
        return idOf(digest(encode()));
    }

    /** Returns the total size of the parts. */
    public long bytes() {
        return parts.stream().mapToLong(Part::size).sum();
    }

    public byte[] encode() {
        var text = new StringBuilder(HEADER).append('\n').append(role.value()).append('\n');
        parts.forEach(part ->
                text.append(part.sha256()).append(' ').append(part.size()).append('\n'));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the result of {@link #encode}, or throws an {@link IllegalArgumentException}. */
    public static BundleManifest decode(byte[] encoded) {
        var lines = new String(encoded, StandardCharsets.UTF_8).lines().toList();
        if (lines.size() < 2 || !lines.getFirst().equals(HEADER)) {
            throw new IllegalArgumentException("The bundle is damaged, or its format is newer than this version.");
        }
        return new BundleManifest(
                new Role(lines.get(1)),
                lines.stream()
                        .skip(2)
                        .map(line -> line.split(" ", 2))
                        .map(words -> new Part(words[0], Integer.parseInt(words[words.length - 1])))
                        .toList());
    }

    public static boolean isId(String text) {
        return text.startsWith(ID_PREFIX) && isDigest(digestOf(text));
    }

    public static boolean isDigest(String text) {
        return DIGEST.matcher(text).matches();
    }

    /** Returns the ID of the bundle whose manifest has this digest. */
    public static String idOf(String digest) {
        return ID_PREFIX + digest;
    }

    /** Returns the digest in a valid ID. */
    public static String digestOf(String id) {
        return id.substring(ID_PREFIX.length());
    }

    /** Returns the SHA-256 of some bytes, in lower-case hexadecimal. */
    public static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
