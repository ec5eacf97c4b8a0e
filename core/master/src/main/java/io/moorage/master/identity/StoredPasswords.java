package io.moorage.master.identity;

import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Passwords in the form that is written to disk: PBKDF2-HMAC-SHA256 (RFC 8018) of each password's SHA-256 digest. The
 * result of a check is remembered, so only the first request with a password is slow. Thread-safe.
 */
public final class StoredPasswords implements Passwords {
    /** Storing a new file hashes every password. */
    public static final int PRINCIPALS_MAX = 500;

    static final int REJECTED_MAX = 1_000;

    private static final int ITERATIONS_MIN = 100_000;

    /** The recommendation of OWASP's Password Storage Cheat Sheet. */
    private static final int ITERATIONS_MAX = 600_000;

    /** Divides the iterations in tests, whose JVMs need seconds for one hash. */
    static final int TEST_DIVISOR = Integer.getInteger("moorage.test.passwordIterationsDivisor", 1);

    private static final int HASH_BITS = 256;

    private final Salt salt;
    private final String fingerprint;
    private final Map<String, String> hashes;

    /** The digest of each principal's password, once a caller has sent it or this master has hashed it. */
    private final Map<String, String> accepted = new ConcurrentHashMap<>();

    private final Set<String> rejected = ConcurrentHashMap.newKeySet();

    record Salt(String value, int iterations) {
        static Salt random(int hashes) {
            return new Salt(UUID.randomUUID().toString(), iterationsFor(hashes) / TEST_DIVISOR);
        }

        static Salt of(JsonObject json) {
            return new Salt(json.getString("salt"), json.getInteger("iterations"));
        }

        /** The principal is part of the salt, so that equal passwords have different hashes. */
        String hash(String principal, String digest) {
            var bytes = (value + ":" + principal).getBytes(StandardCharsets.UTF_8);
            try {
                return HexFormat.of()
                        .formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                                .generateSecret(new PBEKeySpec(digest.toCharArray(), bytes, iterations, HASH_BITS))
                                .getEncoded());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("This Java runtime lacks PBKDF2.", e);
            }
        }

        /** One hash of the whole file, so that a comparison does not take one for each principal. */
        String fingerprint(Credentials file) {
            return hash("", file.digestOfAll());
        }

        JsonObject encode(String fingerprint) {
            return JsonObject.of("salt", value, "iterations", iterations, "fingerprint", fingerprint);
        }
    }

    StoredPasswords(Salt salt, String fingerprint, Map<String, String> hashes, Map<String, String> accepted) {
        this.salt = salt;
        this.fingerprint = fingerprint;
        this.hashes = Map.copyOf(hashes);
        this.accepted.putAll(accepted);
    }

    Salt salt() {
        return salt;
    }

    String encode() {
        return salt.encode(fingerprint)
                .put("pbkdf2", new JsonObject(new TreeMap<String, Object>(hashes)))
                .encode();
    }

    /** Returns the hashes that are known to hold for a file too. Its fingerprint must have this salt. */
    Map<String, String> unchangedHashes(Credentials file, String itsFingerprint) {
        var unchanged = new HashMap<>(hashes);
        if (!itsFingerprint.equals(fingerprint)) {
            unchanged
                    .keySet()
                    .removeIf(principal -> !accepted.getOrDefault(principal, "")
                            .equals(file.digests().get(principal)));
        }
        return unchanged;
    }

    /** A large file gets fewer iterations, which limits the time for hashing all of it. */
    static int iterationsFor(int hashes) {
        return Math.clamp(
                (long) ITERATIONS_MIN * (PRINCIPALS_MAX / Math.max(1, hashes)), ITERATIONS_MIN, ITERATIONS_MAX);
    }

    /** Returns only what {@link #matches} needs, for a file of any size. Slow. */
    static String fingerprint(Credentials file) {
        var salt = Salt.random(1);
        return salt.encode(salt.fingerprint(file)).encode();
    }

    /** Returns whether the text is the stored form or the fingerprint of the file. Slow. */
    static boolean matches(Credentials file, String encoded) {
        var json = new JsonObject(encoded);
        return Salt.of(json).fingerprint(file).equals(json.getString("fingerprint"));
    }

    static StoredPasswords decode(String encoded) {
        var json = new JsonObject(encoded);
        return new StoredPasswords(
                Salt.of(json),
                json.getString("fingerprint", ""),
                json.getJsonObject("pbkdf2").stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().toString())),
                Map.of());
    }

    /** Accepts the checked passwords of another version that have the same hash in this one. */
    void keepAccepted(StoredPasswords other) {
        other.accepted.forEach((principal, digest) -> {
            if (equal(other.hashes.getOrDefault(principal, ""), hashes.getOrDefault(principal, ""))) {
                accepted.put(principal, digest);
            }
        });
    }

    @Override
    public Set<String> principals() {
        return hashes.keySet();
    }

    /** A new wrong password always needs the slow hash, so that the time reveals nothing about its principal. */
    @Override
    public Optional<Boolean> check(String principal, String secret) {
        var digest = Credentials.digest(secret);
        if (equal(digest, accepted.getOrDefault(principal, ""))) {
            return Optional.of(true);
        }
        return rejected.contains(attempt(principal, secret)) ? Optional.of(false) : Optional.empty();
    }

    /** Computes the slow hash, after which {@link #check} has a result. */
    void verify(String principal, String secret) {
        var digest = Credentials.digest(secret);
        if (equal(salt.hash(principal, digest), hashes.getOrDefault(principal, ""))) {
            accepted.put(principal, digest);
        } else {
            if (rejected.size() >= REJECTED_MAX) {
                rejected.clear();
            }
            rejected.add(attempt(principal, secret));
        }
    }

    private static String attempt(String principal, String secret) {
        return Credentials.digest(principal + ":" + secret);
    }

    private static boolean equal(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
