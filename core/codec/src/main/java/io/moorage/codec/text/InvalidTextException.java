package io.moorage.codec.text;

/** An error in a user-written file. The message gives the position and cause; the caller adds the file name. */
public final class InvalidTextException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public InvalidTextException(int line, String cause) {
        super("Line %d: %s.".formatted(line, cause));
    }

    public InvalidTextException(int line, int column, String cause) {
        super("Line %d, column %d: %s.".formatted(line, column, cause));
    }
}
