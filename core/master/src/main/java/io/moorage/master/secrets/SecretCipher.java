package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.master.server.HttpException;
import io.moorage.trust.Keyring;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Encrypts values. A stored secret is bound to its role and name, and an inline secret to its framework.
 *
 * @param rotated the key of the last rotation
 */
public record SecretCipher(Keyring keys, Supplier<Optional<RotatedKey>> rotated) {
    /** Returns the ID of the key for new ciphertexts, which this master may lack. */
    String activeId() {
        return rotated.get().map(RotatedKey::id).orElse(keys.currentId());
    }

    /** Never falls back to an older key, because that would undo the rotation. */
    private String requireActiveId() {
        var id = activeId();
        if (!keys.has(id)) {
            throw new HttpException(
                    503,
                    "Cannot encrypt the secret: this master lacks the key '%s'. Start a master that has it, restore 'secret-keys', or run 'moor secret rotate-key'."
                            .formatted(id));
        }
        return id;
    }

    public StoredSecret encrypt(SecretId id, Blob value, Instant updatedAt) {
        var keyId = requireActiveId();
        return new StoredSecret(id, keyId, Blob.of(keys.encrypt(keyId, value.toBytes(), context(id))), updatedAt);
    }

    public Optional<Blob> decrypt(StoredSecret secret) {
        return decrypt(secret.id(), secret.newest());
    }

    Optional<Blob> decrypt(SecretId id, StoredSecret.Version version) {
        return keys.decrypt(version.keyId(), version.ciphertext().toBytes(), context(id))
                .map(Blob::of);
    }

    /** Returns whether a secret has yet to move to a key. An earlier version whose key is lost never can, so it does not count. */
    boolean needsKey(StoredSecret secret, String keyId) {
        return !secret.keyId().equals(keyId)
                || secret.earlier().stream().anyMatch(one -> !one.keyId().equals(keyId) && keys.has(one.keyId()));
    }

    /** Encrypts all versions that this master can read with the active key. Returns empty if the newest is not among them. */
    Optional<StoredSecret> reencrypt(StoredSecret secret) {
        var id = secret.id();
        return decrypt(secret)
                .map(readable -> StoredSecret.of(
                        id,
                        secret.versions().stream()
                                .map(old -> decrypt(id, old)
                                        .map(value -> encrypt(id, value, old.createdAt()))
                                        .map(fresh -> new StoredSecret.Version(
                                                old.number(), fresh.keyId(), fresh.ciphertext(), old.createdAt()))
                                        .orElse(old))
                                .toList()));
    }

    Blob encryptInline(FrameworkId framework, Blob value) {
        return Blob.of(keys.encrypt(requireActiveId(), value.toBytes(), inlineContext(framework)));
    }

    Optional<Blob> decryptInline(FrameworkId framework, Blob ciphertext) {
        return keys.ids().stream()
                .flatMap(id -> keys.decrypt(id, ciphertext.toBytes(), inlineContext(framework)).stream())
                .findFirst()
                .map(Blob::of);
    }

    /** No role starts with a space, so this is never the context of a stored secret. */
    private static String inlineContext(FrameworkId framework) {
        return " " + framework.value();
    }

    private static String context(SecretId id) {
        return id.role().value() + " " + id.name();
    }
}
