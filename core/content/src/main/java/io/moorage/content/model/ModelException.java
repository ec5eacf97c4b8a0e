package io.moorage.content.model;

import java.io.IOException;

/** A failure that another attempt would repeat. The message is a cause and a fix, without credentials or a final period. */
public sealed class ModelException extends IOException {
    private static final long serialVersionUID = 1;

    public ModelException(String message) {
        super(message);
    }

    /** Status 400, with which a server may reject a request for too much of a file. */
    static final class BadRequestException extends ModelException {
        private static final long serialVersionUID = 1;

        BadRequestException(String message) {
            super(message);
        }
    }

    /** Returns a server's text, shortened and on one line. */
    public static String quote(String text) {
        return "'%.200s'".formatted(text.replaceAll("\\p{Cntrl}", "?"));
    }
}
