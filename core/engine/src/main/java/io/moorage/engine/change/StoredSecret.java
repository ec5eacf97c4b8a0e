package io.moorage.engine.change;

import io.moorage.api.Blob;
import io.moorage.api.format.Compatible;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An encrypted secret: its newest value, and the earlier ones that are kept. The engine never sees a value or a key.
 *
 * @param history empty for version 1, which is also what a secret of 0.5 is
 */
public record StoredSecret(
        SecretId id,
        String keyId,
        Blob ciphertext,
        Instant updatedAt,

        @Compatible("A master of 0.5 uses the newest value, and values are overwritten while it is known.")
        Optional<History> history) {

    /** The number of the newest version, and the versions before it, newest first. */
    @Compatible("Only in a field that an older peer ignores.")
    public record History(int version, List<Version> earlier) {
        public History {
            earlier = List.copyOf(earlier);
        }
    }

    /** One value. Its number never stands for another value of the same secret. */
    @Compatible("Only in a field that an older peer ignores.")
    public record Version(int number, String keyId, Blob ciphertext, Instant createdAt) {}

    public StoredSecret {
        history = history == null ? Optional.empty() : history;
    }

    public StoredSecret(SecretId id, String keyId, Blob ciphertext, Instant updatedAt) {
        this(id, keyId, ciphertext, updatedAt, Optional.empty());
    }

    /** Creates a secret from at least one version, newest first. */
    public static StoredSecret of(SecretId id, List<Version> versions) {
        var newest = versions.getFirst();
        var history = Optional.of(new History(newest.number(), versions.subList(1, versions.size())));
        return new StoredSecret(
                id,
                newest.keyId(),
                newest.ciphertext(),
                newest.createdAt(),
                history.filter(any -> newest.number() > 1));
    }

    public Version newest() {
        return new Version(history.map(History::version).orElse(1), keyId, ciphertext, updatedAt);
    }

    public List<Version> earlier() {
        return history.map(History::earlier).orElse(List.of());
    }

    /** Returns all kept versions, newest first. */
    public List<Version> versions() {
        return Stream.concat(Stream.of(newest()), earlier().stream()).toList();
    }

    public Optional<Version> version(int number) {
        return versions().stream().filter(one -> one.number() == number).findFirst();
    }
}
