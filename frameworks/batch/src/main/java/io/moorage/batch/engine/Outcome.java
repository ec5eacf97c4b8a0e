package io.moorage.batch.engine;

import io.moorage.api.ExitStatus;

/**
 * How a task ended, or that it has not.
 *
 * @param detail the exit code or the number of the signal; 0 of the kinds that have neither
 */
public record Outcome(Kind kind, int detail) {
    public static final Outcome NONE = new Outcome(Kind.NONE, 0);

    /** The command succeeded, but its declared outputs are missing or too large. An earlier release can read this as a failure. */
    public static final Outcome OUTPUTS_UNSAVED = new Outcome(Kind.EXITED, 0);

    /** Each has its number on disk, which never changes. */
    public enum Kind {
        /** Not yet: it waits, or is under way. */
        NONE(0),
        SUCCEEDED(1),
        /** With a code other than 0, or without its outputs. */
        EXITED(2),
        SIGNALLED(3),
        OUT_OF_MEMORY(4),
        /** Ended by us, because a try took longer than it may. */
        TIMED_OUT(5),
        /** Ended by somebody else. */
        KILLED(6),
        /** Master or agent could not start it. */
        NOT_STARTED(7),
        /** Nobody saw how: its agent was lost, or its keeper was. */
        UNKNOWN(8);

        private static final Kind[] BY_NUMBER = values();

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }

        /** @throws IllegalArgumentException if there is none of that number */
        static Kind of(int number) {
            if (number < 0 || number >= BY_NUMBER.length) {
                throw new IllegalArgumentException("unknown outcome code %d".formatted(number));
            }
            return BY_NUMBER[number];
        }

        public boolean failed() {
            return this != NONE && this != SUCCEEDED;
        }
    }

    static Outcome of(Kind kind) {
        return new Outcome(kind, 0);
    }

    static Outcome of(ExitStatus exit) {
        return switch (exit) {
            case ExitStatus.Exited exited ->
                exited.code() == 0 ? of(Kind.SUCCEEDED) : new Outcome(Kind.EXITED, exited.code() & 0xff);
            case ExitStatus.Signalled signalled -> new Outcome(Kind.SIGNALLED, signalled.signal() & 0xff);
            case ExitStatus.OutOfMemory oom -> of(Kind.OUT_OF_MEMORY);
            case ExitStatus.Unknown unknown -> of(Kind.UNKNOWN);
        };
    }

    /** Returns the code by which a task that has {@link Kind#EXITED} is retried. It is never that of a success. */
    int exitCode() {
        return Math.max(1, detail);
    }

    public String sentence() {
        return switch (kind) {
            case NONE -> "has not finished";
            case SUCCEEDED -> "succeeded";
            case EXITED ->
                detail == 0 ? "ran to its end, but its outputs cannot be saved" : "exited with code " + detail;
            case SIGNALLED -> "was killed by signal " + detail;
            case OUT_OF_MEMORY -> "was killed for exceeding its memory limit";
            case TIMED_OUT -> "was killed for exceeding its time limit";
            case KILLED -> "was killed";
            case NOT_STARTED -> "could not be started";
            case UNKNOWN -> "terminated with an unknown exit status";
        };
    }
}
