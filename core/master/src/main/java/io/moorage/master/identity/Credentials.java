package io.moorage.master.identity;

import io.moorage.codec.Sha256;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Principals and their secrets, from a file in either of Mesos' formats: {@code {"credentials": [{"principal": ..., "secret": ...}]}}, or
 * a line for each with both and white space between. Only digests are kept, and only in memory. Immutable.
 */
public final class Credentials implements Passwords {
    /** Nobody has a secret. */
    public static final Credentials NONE = new Credentials(Map.of());

    private static final int FILE_BYTES_MAX = 16 << 20;
    private static final String EXPECTED_JSON = "expected {\"credentials\": [{\"principal\": NAME, \"secret\": TEXT}]}";
    private static final String NOBODYS = "0".repeat(64);

    private final Map<String, String> hashes;

    private Credentials(Map<String, String> hashes) {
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
        return new Credentials(UserJson.looksLikeJson(text) ? ofJson(text) : ofLines(text));
    }

    private static Map<String, String> ofJson(String text) {
        var hashes = new HashMap<String, String>();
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

    private static Map<String, String> ofLines(String text) {
        var hashes = new HashMap<String, String>();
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

    private static void add(Map<String, String> hashes, int line, String principal, String secret) {
        if (principal.isEmpty() || principal.indexOf(':') >= 0) {
            throw new InvalidTextException(line, "each credential needs a principal, which must not contain a colon");
        }
        if (secret.isEmpty()) {
            throw new InvalidTextException(line, "principal '%s' has no secret".formatted(principal));
        }
        if (hashes.put(principal, digest(secret)) != null) {
            throw new InvalidTextException(line, "principal '%s' is listed twice".formatted(principal));
        }
    }

    /** Takes as long for a wrong secret as for an unknown principal. */
    boolean has(String principal, String secret) {
        return MessageDigest.isEqual(
                hashes.getOrDefault(principal, NOBODYS).getBytes(StandardCharsets.UTF_8),
                digest(secret).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Boolean> check(String principal, String secret) {
        return Optional.of(has(principal, secret));
    }

    @Override
    public Set<String> principals() {
        return hashes.keySet();
    }

    Map<String, String> digests() {
        return hashes;
    }

    /** A principal has no colon and a digest has a fixed length, so different files give different texts. */
    String digestOfAll() {
        var text = new StringBuilder();
        new TreeMap<>(hashes)
                .forEach((principal, hash) -> text.append(principal).append(':').append(hash));
        return digest(text.toString());
    }

    static String digest(String secret) {
        return HexFormat.of().formatHex(Sha256.newDigest().digest(secret.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Credentials credentials && hashes.equals(credentials.hashes);
    }

    @Override
    public int hashCode() {
        return hashes.hashCode();
    }

    @Override
    public String toString() {
        return "Credentials of %d principals".formatted(hashes.size());
    }
}
