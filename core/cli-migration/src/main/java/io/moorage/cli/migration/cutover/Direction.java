package io.moorage.cli.migration.cutover;

/** The direction of a move, named as on the command line. */
public enum Direction {
    cutover,
    undo;

    <T> T from(T old, T here) {
        return this == cutover ? old : here;
    }

    <T> T to(T old, T here) {
        return from(here, old);
    }
}
