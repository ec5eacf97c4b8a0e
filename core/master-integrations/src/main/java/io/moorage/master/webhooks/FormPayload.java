package io.moorage.master.webhooks;

import java.io.ByteArrayOutputStream;

/** A decoder of a form with the single field {@code payload}, which arrives in chunks. Other input gives other bytes, never an error. */
final class FormPayload {
    private boolean inValue;
    private int digitsLeft;
    private int escaped;

    /** Returns the bytes of the field's value that this chunk completes. */
    byte[] decode(byte[] chunk) {
        var value = new ByteArrayOutputStream(chunk.length);
        for (byte next : chunk) {
            if (!inValue) {
                inValue = next == '=';
            } else if (digitsLeft > 0) {
                escaped = (escaped << 4) | Character.digit(next, 16);
                if (--digitsLeft == 0) {
                    value.write(escaped);
                }
            } else if (next == '%') {
                digitsLeft = 2;
                escaped = 0;
            } else {
                value.write(next == '+' ? ' ' : next);
            }
        }
        return value.toByteArray();
    }
}
