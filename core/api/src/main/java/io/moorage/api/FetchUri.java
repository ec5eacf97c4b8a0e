package io.moorage.api;

import java.util.Optional;

/**
 * What is brought into a task's sandbox before it starts.
 *
 * @param value an address ({@code http}, {@code https}, {@code ftp}) or a file of the agent's host ({@code file:///x} or {@code /x})
 * @param executable whether it is a program; then it is not extracted
 * @param extract whether what it packs is laid beside it, if its name ends like that of an archive
 * @param outputFile its path in the sandbox; absent for the last part of the address
 */
public record FetchUri(String value, boolean executable, boolean extract, Optional<String> outputFile) {
    public FetchUri {
        if (value.isBlank()) {
            throw new IllegalArgumentException("The URI to fetch is empty. Specify a URI or remove the entry.");
        }
        outputFile = outputFile == null ? Optional.empty() : outputFile;
    }

    /** An archive that is unpacked, or any other file. */
    public static FetchUri of(String value) {
        return new FetchUri(value, false, true, Optional.empty());
    }
}
