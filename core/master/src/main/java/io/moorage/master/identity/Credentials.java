package io.moorage.master.identity;

import io.moorage.codec.Sha256;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.codec.text.UserText;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;

/**
 * Principals and their secrets, from a file in either of Mesos' formats: {@code {"credentials": [{"principal": ..., "secret": ...}]}}, or
 * a line for each with both and white space between. Only hashes are kept. Immutable.
 */
public final class Credentials {
    /** Nobody has a secret. */
    public static final Credentials NONE = new Credentials("", Map.of());

    private static final int FILE_BYTES_MAX = 16 << 20;
    private static final String EXPECTED_JSON = "expected {\"credentials\": [{\"principal\": NAME, \"secret\": TEXT}]}";
    private static final byte[] NOBODYS = new byte[32];

    /** Empty for the credentials of a file, which stay in memory. */
    private final String salt;

    private final Map<String, byte[]> hashes;

    private Credentials(String salt, Map<String, byte[]> hashes) {
        this.salt = salt;
        this.hashes = Map.copyOf(hashes);
    }

    /** @throws IOException with a sentence that quotes nothing of the file */
    public static Credentials read(Path file) throws IOException {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new IOException("Credentials file '%s' is larger than %d bytes.".formatted(file, FILE_BYTES_MAX));
            }
            return parse(UserText.read(file));
        } catch (IllegalArgumentException e) {
            throw new IOException("Cannot load credentials file '%s'. %s".formatted(file, e.getMessage()), e);
        }
    }

    /** @throws IllegalArgumentException with a sentence that quotes no secret */
    public static Credentials parse(String text) {
        return new Credentials("", UserJson.looksLikeJson(text) ? ofJson(text) : ofLines(text));
    }

    private static Map<String, byte[]> ofJson(String text) {
        var hashes = new HashMap<String, byte[]>();
        var source = new SourceMap();
        var file = UserJson.parseOne(text, source);
        var entries = file.path("credentials");
        if (!file.isObject() || (!entries.isArray() && !file.isEmpty())) {
            throw new InvalidTextException(source.line(file, "credentials"), EXPECTED_JSON);
        }
        file.forEachEntry((key, value) -> {
            if (value.isContainerNode() && !key.equals("credentials")) {
                throw new InvalidTextException(source.line(file, key), EXPECTED_JSON);
            }
        });
        for (var entry : entries) {
            add(
                    hashes,
                    source.line(entry, "principal"),
                    entry.path("principal").asText(""),
                    entry.path("secret").asText(""));
        }
        return hashes;
    }

    private static Map<String, byte[]> ofLines(String text) {
        var hashes = new HashMap<String, byte[]>();
        for (var line : UserText.lines(text)) {
            var parts = line.text().split("\\h+", -1);
            if (parts.length < 2 || (parts.length > 2 && UserText.isContent(parts[2]))) {
                throw new InvalidTextException(
                        line.number(), "expected a principal and a secret separated by whitespace");
            }
            add(hashes, line.number(), parts[0], parts[1]);
        }
        return hashes;
    }

    private static void add(Map<String, byte[]> hashes, int line, String principal, String secret) {
        if (principal.isEmpty() || principal.indexOf(':') >= 0) {
            throw new InvalidTextException(line, "each credential needs a principal, which must not contain a colon");
        }
        if (secret.isEmpty()) {
            throw new InvalidTextException(line, "principal '%s' has no secret".formatted(principal));
        }
        if (hashes.put(principal, hash(secret)) != null) {
            throw new InvalidTextException(line, "principal '%s' is listed twice".formatted(principal));
        }
    }

    /** Takes as long for a wrong secret as for an unknown principal. */
    boolean has(String principal, String secret) {
        var known = hashes.get(principal);
        boolean equal = MessageDigest.isEqual(known == null ? NOBODYS : known, salted(salt, principal, hash(secret)));
        return equal && known != null;
    }

    public int size() {
        return hashes.size();
    }

    /** Returns the credentials of a file in the form that may be stored, with a new random salt. */
    String encode() {
        return encode(UUID.randomUUID().toString()).encode();
    }

    private JsonObject encode(String newSalt) {
        var salted = new JsonObject();
        hashes.forEach(
                (principal, hash) -> salted.put(principal, HexFormat.of().formatHex(salted(newSalt, principal, hash))));
        return JsonObject.of("salt", newSalt, "sha256", salted);
    }

    /** Reads the result of {@link #encode()}. */
    static Credentials decode(String encoded) {
        var json = new JsonObject(encoded);
        var hashes = new HashMap<String, byte[]>();
        json.getJsonObject("sha256")
                .forEach(entry -> hashes.put(
                        entry.getKey(), HexFormat.of().parseHex(entry.getValue().toString())));
        return new Credentials(json.getString("salt"), hashes);
    }

    /** Returns whether these credentials of a file are the encoded ones. */
    boolean matches(String encoded) {
        var json = new JsonObject(encoded);
        return json.equals(encode(json.getString("salt")));
    }

    /** The principal is part of the salt, so that equal passwords have different hashes. */
    private static byte[] salted(String salt, String principal, byte[] hash) {
        return salt.isEmpty()
                ? hash
                : hash(salt + ":" + principal + ":" + HexFormat.of().formatHex(hash));
    }

    private static byte[] hash(String secret) {
        return Sha256.newDigest().digest(secret.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "Credentials of %d principals".formatted(hashes.size());
    }
}
