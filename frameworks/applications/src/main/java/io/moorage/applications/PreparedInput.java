package io.moorage.applications;

import io.moorage.api.bundle.BundleManifest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A field of one task that jobs must turn into a pin before its part can run. */
sealed interface PreparedInput permits BuildInput, PythonInput {
    /** Returns the key of its pin. Inputs with the same key have the same result. */
    String key();

    /** Returns the result that the running part has for the same key. */
    Optional<String> inUse();

    /** Writes the result into the task, or else a placeholder. */
    void pin(Optional<String> result);

    /** Declares the next steps, and returns the result once it is known. */
    Optional<String> prepare(PreparationJobs jobs);

    /** Returns a hash that is short enough for a thousand pins in a status. */
    static String hash(String text) {
        return BundleManifest.digest(text.getBytes(StandardCharsets.UTF_8)).substring(0, 24);
    }
}
