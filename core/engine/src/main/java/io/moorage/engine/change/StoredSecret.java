package io.moorage.engine.change;

import io.moorage.api.Blob;
import java.time.Instant;

/** An encrypted secret. The engine never sees a value or a key. */
public record StoredSecret(SecretId id, String keyId, Blob ciphertext, Instant updatedAt) {}
