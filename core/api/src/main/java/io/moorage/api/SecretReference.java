package io.moorage.api;

import java.util.Optional;

/**
 * The name of a secret, and of one entry if the secret has several.
 *
 * @param name {@code NAME} for the newest version, or {@code NAME@3} for exactly that one
 * @param inline the value of a Mesos secret of type VALUE, which the master encrypts on receipt; plugins leave it empty
 * @param onChange if present, a running task follows the secret, and this happens when the value changes
 * @param token if present, this names no stored secret, but the directory of a {@link TaskToken}
 */
@Experimental
public record SecretReference(
        String name,
        Optional<String> key,
        Optional<Blob> inline,
        Optional<ConfigFile.OnChange> onChange,
        Optional<TokenScope> token) {
    public SecretReference {
        onChange = onChange == null ? Optional.empty() : onChange;
        token = token == null ? Optional.empty() : token;
    }

    public SecretReference(String name, Optional<String> key) {
        this(name, key, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static SecretReference ofInline(Blob value) {
        return new SecretReference("inline", Optional.empty(), Optional.of(value), Optional.empty(), Optional.empty());
    }

    /** Returns the size of the inline value, or 0. */
    public int inlineBytes() {
        return inline.map(Blob::length).orElse(0);
    }

    /** Returns whether a new value is written to the files of a running task. A task that restarts keeps the old one. */
    public boolean rewritesFiles() {
        return onChange.isPresent() && !(onChange.get() instanceof ConfigFile.Restart);
    }

    /** Returns the name of the secret among the paths of changed files. */
    public String label() {
        return "secret '%s'".formatted(name)
                + key.map(" key '%.60s'"::formatted).orElse("");
    }
}
