package io.moorage.agent.runtime;

import io.moorage.api.Signals;
import java.util.regex.Pattern;

/**
 * Finds {@code trap} statements in a shell command. The kernel's list of caught signals is not enough: shells catch some
 * signals by themselves, and the Docker runtime adds a trap for SIGTERM.
 */
public final class ShellTraps {
    private static final Pattern TRAP = Pattern.compile("\\btrap\\s");

    private ShellTraps() {}

    /** Returns whether the signal's name or number follows a {@code trap}. */
    public static boolean mentions(String command, int signal) {
        var trap = TRAP.matcher(command);
        var word = "(?i)\\s(%d|(SIG)?%s)([\\s;&)]|$)".formatted(signal, Signals.name(signal));
        return trap.find() && Pattern.compile(word).matcher(command).find(trap.end());
    }
}
