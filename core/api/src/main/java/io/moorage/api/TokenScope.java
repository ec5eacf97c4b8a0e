package io.moorage.api;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests that a renewed token allows. */
@Experimental
public enum TokenScope {
    /** Reading within a role. */
    READ,
    /** Reading and changing within a role. */
    WRITE,
    /** Reading routes and their certificates, and delaying the stop of instances. */
    INGRESS,
    /** Reading metrics and their targets. */
    MONITORING,
    /** Using the records and checkpoints of the engines in exactly one role, or only the directory in {@link TaskToken#STORE_VARIABLE}. */
    ENGINE;

    /** Returns the name that definitions and commands use. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the scope with this {@link #word}. */
    public static Optional<TokenScope> parse(String word) {
        return Stream.of(values()).filter(scope -> scope.word().equals(word)).findFirst();
    }
}
