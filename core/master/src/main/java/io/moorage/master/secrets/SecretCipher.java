package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.trust.Keyring;
import java.time.Instant;
import java.util.Optional;

/** Encrypts values for the registry. A ciphertext is bound to its role and name. */
public record SecretCipher(Keyring keys) {
    public StoredSecret encrypt(SecretId id, Blob value, Instant updatedAt) {
        return new StoredSecret(id, keys.currentId(), Blob.of(keys.encrypt(value.toBytes(), context(id))), updatedAt);
    }

    Optional<Blob> decrypt(StoredSecret secret) {
        return keys.decrypt(secret.keyId(), secret.ciphertext().toBytes(), context(secret.id()))
                .map(Blob::of);
    }

    private static String context(SecretId id) {
        return id.role().value() + " " + id.name();
    }
}
