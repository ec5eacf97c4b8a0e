package io.moorage.plugin.command;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The last lines of a program's standard error. */
final class ErrorTail {
    private final int bytesMax;
    private byte[] tail = new byte[0];
    private boolean cut;

    ErrorTail(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(byte[] more) {
        var all = Arrays.copyOf(tail, tail.length + more.length);
        System.arraycopy(more, 0, all, tail.length, more.length);
        cut |= all.length > bytesMax;
        tail = Arrays.copyOfRange(all, Math.max(0, all.length - bytesMax), all.length);
    }

    /** Returns only whole lines, because the master could not recognize and hide a part of a secret. */
    String text() {
        var text = new String(tail, StandardCharsets.UTF_8).stripTrailing();
        if (!cut) {
            return text.strip();
        }
        int end = text.indexOf('\n');
        return end < 0
                ? "(a line of more than %d bytes)".formatted(bytesMax)
                : text.substring(end).strip();
    }
}
