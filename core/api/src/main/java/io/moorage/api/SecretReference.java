package io.moorage.api;

import java.util.Optional;

/**
 * The name of a secret, and of one entry if the secret has several.
 *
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
    /** The task label that, if it is {@code true}, has the master create missing secrets with random values. */
    public static final String GENERATE_LABEL = "moorage.generate-secrets";

    /** The start of the names of the secrets that {@link #GENERATE_LABEL} creates. */
    public static final String GENERATED_PREFIX = "generated/";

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
