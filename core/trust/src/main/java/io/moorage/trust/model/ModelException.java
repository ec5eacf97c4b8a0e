package io.moorage.trust.model;

import java.io.IOException;

/** A failure that another attempt would repeat. The message is a cause and a fix, without credentials or a final period. */
public final class ModelException extends IOException {
    private static final long serialVersionUID = 1;

    public ModelException(String message) {
        super(message);
    }

    /** Returns a server's text, shortened and on one line. */
    public static String quote(String text) {
        return "'%.200s'".formatted(text.replaceAll("\\p{Cntrl}", "?"));
    }
}
