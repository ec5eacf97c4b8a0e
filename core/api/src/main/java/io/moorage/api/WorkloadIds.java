package io.moorage.api;

import java.util.Optional;

/**
 * The rule for the IDs of workloads: a name such as {@code web}, or a path of names such as {@code shop/web}. A kind that takes
 * the IDs of an older syntax may accept more.
 */
@Internal
public final class WorkloadIds {
    /** The error message for an ID that would be another one as a file's or URL's path. */
    public static final String AMBIGUOUS_SEGMENT =
            "Must not have an empty, '.' or '..' segment. Write it like shop/web.";

    private WorkloadIds() {}

    /** Returns an error message for the field {@code id}, unless the ID is valid. */
    public static Optional<String> problem(String id, int lengthMax) {
        if (id.length() > lengthMax) {
            return Optional.of("Must have at most %d characters.".formatted(lengthMax));
        }
        for (var segment : id.split("/", -1)) {
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
                return Optional.of(AMBIGUOUS_SEGMENT);
            }
            if (!isName(segment)) {
                return Optional.of(
                        "Must be a name, or a path such as shop/web, of lower-case letters, digits and inner hyphens.");
            }
        }
        return Optional.empty();
    }

    /** Returns whether a text consists of lower-case letters, digits and inner hyphens. */
    public static boolean isName(String text) {
        return !text.isEmpty()
                && !text.startsWith("-")
                && !text.endsWith("-")
                && text.chars().allMatch(c -> (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-');
    }

    /** Returns an ID without slashes, for task IDs and stored keys. No ID has a tilde, so different IDs stay different. */
    public static String flat(String id) {
        return id.replace('/', '~');
    }

    /** Reverses {@link #flat}. */
    public static String ofFlat(String flat) {
        return flat.replace('~', '/');
    }
}
