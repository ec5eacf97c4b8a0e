package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.trust.Keyring;
import java.time.Instant;
import java.util.Optional;

/** Encrypts values. A stored secret is bound to its role and name, and an inline secret to its framework. */
public record SecretCipher(Keyring keys) {
    public StoredSecret encrypt(SecretId id, Blob value, Instant updatedAt) {
        return new StoredSecret(id, keys.currentId(), Blob.of(keys.encrypt(value.toBytes(), context(id))), updatedAt);
    }

    Optional<Blob> decrypt(StoredSecret secret) {
        return keys.decrypt(secret.keyId(), secret.ciphertext().toBytes(), context(secret.id()))
                .map(Blob::of);
    }

    Blob encryptInline(FrameworkId framework, Blob value) {
        return Blob.of(keys.encrypt(value.toBytes(), inlineContext(framework)));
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
