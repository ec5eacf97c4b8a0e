package io.moorage.master.identity;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Principals and their secrets, from a file in either of Mesos' formats: {@code {"credentials": [{"principal": ..., "secret": ...}]}}, or
 * a line for each with both and white space between. Only hashes are kept. Immutable.
 */
public final class Credentials {
    /** Nobody has a secret. */
    public static final Credentials NONE = new Credentials(Map.of());

    private static final int FILE_BYTES_MAX = 16 << 20;
    private static final byte[] NOBODYS = new byte[32];

    private final Map<String, byte[]> hashes;

    private Credentials(Map<String, byte[]> hashes) {
        this.hashes = Map.copyOf(hashes);
    }

    /** @throws IOException with a sentence that quotes nothing of the file */
    public static Credentials read(Path file) throws IOException {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new IOException("Credentials file '%s' is larger than %d bytes.".formatted(file, FILE_BYTES_MAX));
            }
            return parse(Files.readString(file));
        } catch (IllegalArgumentException e) {
            throw new IOException("Cannot load credentials file '%s'. %s".formatted(file, e.getMessage()), e);
        }
    }

    /** @throws IllegalArgumentException with a sentence that quotes no secret */
    public static Credentials parse(String text) {
        return new Credentials(text.stripLeading().startsWith("{") ? ofJson(text) : ofLines(text));
    }

    private static Map<String, byte[]> ofJson(String text) {
        var hashes = new HashMap<String, byte[]>();
        try {
            for (var entry : new JsonObject(text).getJsonArray("credentials", new JsonArray())) {
                var credential = (JsonObject) entry;
                add(hashes, credential.getString("principal"), credential.getString("secret"));
            }
        } catch (DecodeException | ClassCastException e) {
            // The cause would quote what may be a secret.
            throw new IllegalArgumentException(
                    "The file looks like JSON but does not match {\"credentials\": [{\"principal\": NAME, \"secret\": TEXT}]}.");
        }
        return hashes;
    }

    private static Map<String, byte[]> ofLines(String text) {
        var hashes = new HashMap<String, byte[]>();
        int number = 0;
        for (var line : text.lines().toList()) {
            number++;
            if (line.isBlank()) {
                continue;
            }
            var parts = line.strip().split("\\s+");
            if (parts.length != 2) {
                throw new IllegalArgumentException(
                        "Line %d must contain a principal and a secret separated by whitespace.".formatted(number));
            }
            add(hashes, parts[0], parts[1]);
        }
        return hashes;
    }

    private static void add(Map<String, byte[]> hashes, @Nullable String principal, @Nullable String secret) {
        if (principal == null || principal.isEmpty() || principal.indexOf(':') >= 0) {
            throw new IllegalArgumentException("Each credential needs a principal, which must not contain a colon.");
        }
        if (secret == null || secret.isEmpty()) {
            throw new IllegalArgumentException("Principal '%s' has no secret.".formatted(principal));
        }
        if (hashes.put(principal, hash(secret)) != null) {
            throw new IllegalArgumentException("Principal '%s' is listed twice.".formatted(principal));
        }
    }

    /** Takes as long for a wrong secret as for an unknown principal. */
    boolean has(String principal, String secret) {
        var known = hashes.get(principal);
        boolean equal = MessageDigest.isEqual(known == null ? NOBODYS : known, hash(secret));
        return equal && known != null;
    }

    boolean isEmpty() {
        return hashes.isEmpty();
    }

    private static byte[] hash(String secret) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime does not support SHA-256.", e);
        }
    }

    @Override
    public String toString() {
        return "Credentials of %d principals".formatted(hashes.size());
    }
}
