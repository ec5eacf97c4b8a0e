package io.moorage.engine.explain;

/** Formats a count with a regular English noun: "1 offer", "2 offers". */
public final class Plural {
    private Plural() {}

    public static String of(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
