package io.moorage.cli.workload.compose;

/** Counts the characters that variables and environment files add to one Compose file, so that a small file stays small. */
final class ExpansionLimit {
    static final int LENGTH_MAX = 16 << 20;

    private long length;

    /** Returns the text, or throws {@link IllegalArgumentException} if it exceeds the limit. */
    String add(String text) {
        length += text.length();
        if (length > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "makes the project's variables expand to more than %d characters; check for a variable that repeats itself or a large file"
                            .formatted(LENGTH_MAX));
        }
        return text;
    }
}
