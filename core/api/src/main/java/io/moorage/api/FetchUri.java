package io.moorage.api;

import java.util.Optional;

/**
 * A file to fetch into a task's sandbox before the task starts.
 *
 * @param value an {@code http}, {@code https} or {@code ftp} URL, or a file on the agent's host ({@code file:///x} or
 *     {@code /x})
 * @param executable whether to make the file executable; executable files are never extracted
 * @param extract whether to unpack the contents next to the file if it has an archive extension
 * @param outputFile the path in the sandbox, or empty to use the last segment of the URI
 */
public record FetchUri(String value, boolean executable, boolean extract, Optional<String> outputFile) {
    public FetchUri {
        if (value.isBlank()) {
            throw new IllegalArgumentException("The URI to fetch is empty. Specify a URI or remove the entry.");
        }
        outputFile = outputFile == null ? Optional.empty() : outputFile;
    }

    /** Returns a non-executable file that is extracted if it is an archive. */
    public static FetchUri of(String value) {
        return new FetchUri(value, false, true, Optional.empty());
    }
}
