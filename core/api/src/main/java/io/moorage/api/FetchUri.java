package io.moorage.api;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file to fetch into a task's sandbox before the task starts.
 *
 * @param value an {@code http}, {@code https} or {@code ftp} URL, a file on the agent's host ({@code file:///x} or
 *     {@code /x}), a URI for the Hadoop client, or {@code bundle:} and the ID of a bundle of the task's role
 * @param executable whether to make the file executable; executable files are never extracted
 * @param extract whether to unpack the contents next to the file if it has an archive extension
 * @param outputFile the path in the sandbox, or empty to use the last segment of the URI
 * @param cache whether the agent may keep the file for other tasks of the same role and user
 */
@Stable
public record FetchUri(String value, boolean executable, boolean extract, Optional<String> outputFile, Boolean cache) {

    private static final Pattern HADOOP = Pattern.compile("(?i)(?!(?:file|https?|ftps?):)[a-z][a-z0-9+.-]*://");

    private static final String BUNDLE = "bundle:";
    private static final Pattern BUNDLE_URI = Pattern.compile(BUNDLE + "sha256:[0-9a-f]{64}");

    public FetchUri {
        if (value.isBlank()) {
            throw new IllegalArgumentException("The URI to fetch is empty. Specify a URI or remove the entry.");
        }
        outputFile = outputFile == null ? Optional.empty() : outputFile;
        cache = Boolean.TRUE.equals(cache);
    }

    /** Creates a file that is not cached. */
    public FetchUri(String value, boolean executable, boolean extract, Optional<String> outputFile) {
        this(value, executable, extract, outputFile, false);
    }

    /** Returns whether the agent passes this URI to the Hadoop client, as it does with every scheme but its own. */
    public boolean needsHadoop() {
        return HADOOP.matcher(value.strip()).lookingAt();
    }

    /** Returns a non-executable file that is extracted if it is an archive. */
    public static FetchUri of(String value) {
        return new FetchUri(value, false, true, Optional.empty());
    }

    /** Returns the URI of a bundle that is extracted into the sandbox, which is then also a container's working directory. */
    public static FetchUri ofBundle(String id) {
        return of(BUNDLE + id);
    }

    /** Returns the ID of the bundle that this URI names, if it names one. {@link #outputFile} is then a directory. */
    public Optional<String> bundle() {
        return value.startsWith(BUNDLE) && BUNDLE_URI.matcher(value).matches()
                ? Optional.of(value.substring(BUNDLE.length()))
                : Optional.empty();
    }
}
