package io.moorage.api;

/** The size of a terminal in characters; 0 means unknown. */
@Experimental
public record TerminalSize(int rows, int columns) {
    private static final int MAX = 65_535;

    public TerminalSize {
        if (rows < 0 || rows > MAX || columns < 0 || columns > MAX) {
            throw new IllegalArgumentException("Terminal rows and columns must be between 0 and %d.".formatted(MAX));
        }
    }
}
