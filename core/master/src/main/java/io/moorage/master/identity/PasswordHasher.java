package io.moorage.master.identity;

import io.moorage.master.identity.StoredPasswords.Salt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts credentials files to their stored form. It remembers the last file in memory, so that the next one needs slow
 * hashes only for the passwords that differ. Thread-safe.
 */
final class PasswordHasher {
    /** The other cores remain for logins and scheduling. */
    private static final int THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private final SlowHash slowHash;
    private volatile Passwords last = Credentials.NONE;

    /** Tests count the calls. */
    interface SlowHash {
        String of(Salt salt, String principal, String digest);
    }

    PasswordHasher(SlowHash slowHash) {
        this.slowHash = slowHash;
    }

    /** Returns the stored form of a file. An unchanged password keeps its hash, and so stays checked. Slow. */
    synchronized String encode(Credentials file, Passwords inForce) {
        requireStorable(file);
        var fresh = Salt.random(file.principals().size());
        var earlier = stored(inForce).stream()
                .filter(one -> one.salt().iterations() == fresh.iterations())
                .toList();
        var salt = earlier.isEmpty() ? fresh : earlier.getFirst().salt();
        var fingerprint = slowHash.of(salt, "", file.digestOfAll());
        var hashes = new ConcurrentHashMap<String, String>();
        earlier.stream()
                .filter(one -> one.salt().equals(salt))
                .forEach(one -> hashes.putAll(one.unchangedHashes(file, fingerprint)));
        var changed = new HashMap<>(file.digests());
        changed.keySet().removeAll(hashes.keySet());
        hashes.putAll(hashAll(salt, changed));
        var next = new StoredPasswords(salt, fingerprint, hashes, file.digests());
        last = next;
        return next.encode();
    }

    /** Returns a text that is as long as the stored form, without any slow hash. */
    static String placeholder(Credentials file) {
        requireStorable(file);
        var blank = Credentials.digest("");
        var hashes = new HashMap<>(file.digests());
        hashes.replaceAll((principal, digest) -> blank);
        return new StoredPasswords(Salt.random(hashes.size()), blank, hashes, Map.of()).encode();
    }

    /** Reads the stored form. The passwords that this master has checked or hashed before need no slow check. */
    StoredPasswords decode(String encoded, Passwords inForce) {
        var next = StoredPasswords.decode(encoded);
        stored(inForce).forEach(next::keepAccepted);
        return next;
    }

    private List<StoredPasswords> stored(Passwords inForce) {
        return Stream.of(inForce, last)
                .filter(StoredPasswords.class::isInstance)
                .map(StoredPasswords.class::cast)
                .toList();
    }

    private static void requireStorable(Credentials file) {
        if (file.principals().size() > StoredPasswords.PRINCIPALS_MAX) {
            throw new IllegalArgumentException(
                    "Cannot store %d credentials (limit %d). Use tokens or single sign-on for the others."
                            .formatted(file.principals().size(), StoredPasswords.PRINCIPALS_MAX));
        }
    }

    private Map<String, String> hashAll(Salt salt, Map<String, String> digests) {
        var factory = Thread.ofPlatform().daemon().name("moorage-hashing").factory();
        try (var threads = Executors.newFixedThreadPool(THREADS, factory)) {
            var started = new HashMap<String, CompletableFuture<String>>();
            digests.forEach((principal, digest) -> started.put(
                    principal, CompletableFuture.supplyAsync(() -> slowHash.of(salt, principal, digest), threads)));
            return started.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, entry -> entry.getValue().join()));
        }
    }
}
