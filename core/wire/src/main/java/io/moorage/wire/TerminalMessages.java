package io.moorage.wire;

import io.moorage.api.TerminalSize;

/** Reads Mesos' {@code TTYInfo}. */
public final class TerminalMessages {
    private TerminalMessages() {}

    /** Returns the window size; throws {@link IllegalArgumentException} if it is out of range. */
    public static TerminalSize read(Message ttyInfo) {
        return ttyInfo.message("window_size")
                .map(size -> new TerminalSize(
                        size.number("rows").orElseThrow().intValue(),
                        size.number("columns").orElseThrow().intValue()))
                .orElse(new TerminalSize(0, 0));
    }
}
