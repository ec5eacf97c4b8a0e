package io.moorage.api;

import io.moorage.api.format.Requires;
import java.util.Optional;

/**
 * The name of a secret, and of one entry if the secret has several.
 *
 * @param inline the value of a Mesos secret of type VALUE, which the master encrypts on receipt; plugins leave it empty
 */
public record SecretReference(
        String name,
        Optional<String> key,
        @Requires("secrets") Optional<Blob> inline) {
    public SecretReference(String name, Optional<String> key) {
        this(name, key, Optional.empty());
    }

    public static SecretReference ofInline(Blob value) {
        return new SecretReference("inline", Optional.empty(), Optional.of(value));
    }

    /** Returns the size of the inline value, or 0. */
    public int inlineBytes() {
        return inline.map(Blob::length).orElse(0);
    }
}
