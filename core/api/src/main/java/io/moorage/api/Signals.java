package io.moorage.api;

import java.util.List;
import java.util.Locale;

/** The names and numbers of signals on Linux for x86 and ARM. */
@Experimental
public final class Signals {
    private static final int NUMBER_MAX = 64;
    private static final List<String> NAMES =
            List.of(("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP "
                            + "TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                    .split(" ", -1));

    private Signals() {}

    /**
     * Parses a name in any case, with or without {@code SIG}, or a number.
     *
     * @throws IllegalArgumentException if it is neither
     */
    public static int parse(String text) {
        int number = text.matches("[0-9]{1,2}")
                ? Integer.parseInt(text)
                : NAMES.indexOf(text.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "")) + 1;
        if (number < 1 || number > NUMBER_MAX) {
            throw new IllegalArgumentException(
                    "The signal must be a name such as HUP or SIGUSR1, or a number from 1 to %d."
                            .formatted(NUMBER_MAX));
        }
        return number;
    }

    /** Returns the name without {@code SIG}, or the number of a signal that has no name. */
    public static String name(int number) {
        return number >= 1 && number <= NAMES.size() ? NAMES.get(number - 1) : Integer.toString(number);
    }
}
