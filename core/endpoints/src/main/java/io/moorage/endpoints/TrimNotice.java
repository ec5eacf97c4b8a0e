package io.moorage.endpoints;

import java.nio.charset.StandardCharsets;

/** The line that replaces trimmed task output in a plain byte stream. */
public final class TrimNotice {
    private TrimNotice() {}

    /** The notice for a number of skipped bytes, on a line of its own; empty if none were skipped. */
    public static byte[] of(long skippedBytes, boolean midLine) {
        return skippedBytes <= 0
                ? new byte[0]
                : ((midLine ? "\n" : "") + "[moorage: " + skippedBytes + " bytes of output were trimmed]\n")
                        .getBytes(StandardCharsets.UTF_8);
    }
}
