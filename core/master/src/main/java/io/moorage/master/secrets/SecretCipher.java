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
        return keys.decrypt(secret.keyId(), secret.ciphertext().toBytes(), context(secret.id()))
                .map(Blob::of);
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
