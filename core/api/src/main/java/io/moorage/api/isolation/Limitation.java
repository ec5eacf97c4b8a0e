package io.moorage.api.isolation;

import io.moorage.api.ExitStatus;
import io.moorage.api.Stable;

/**
 * A report that a container terminated because it reached a limit.
 *
 * @param exit the exit status that replaces the one the kernel reported for the first process
 * @param sentence a message that gives the limit, its value and the fix
 */
@Stable
public record Limitation(ExitStatus exit, String sentence) {
    /** Returns the limitation of a container that is killed with SIGKILL. */
    public static Limitation killed(String message) {
        return new Limitation(new ExitStatus.Signalled(9), message);
    }
}
