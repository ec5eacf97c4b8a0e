package io.moorage.agent.runtime.files;

import io.moorage.api.Blob;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The place of one task's files, and of what must outlive the agent's process. The defaults keep nothing. */
public interface FileStore {
    void write(String path, Blob content) throws IOException;

    /** Reports files that have changed. If it throws, it is called again. */
    void changed(List<String> paths) throws IOException;

    /** Applies new values of secrets, before the files are rendered. Returns the labels to report with the files. */
    default List<String> applySecrets() throws IOException {
        return List.of();
    }

    /** Records that the result of the last {@link #applySecrets} was reported. */
    default void confirmSecrets() throws IOException {}

    /** Returns the secrets that a file inserts, by alias. */
    default Map<String, Blob> secrets(String path) throws IOException {
        return Map.of();
    }

    /** Returns the digest of the content that the task knows, or empty if the file must count as changed. */
    default Optional<Blob> digest(String path) throws IOException {
        return Optional.empty();
    }

    default void saveDigest(String path, Optional<Blob> digest) throws IOException {}
}
