package io.moorage.api.machine;

import io.moorage.api.Stable;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A machine as its provider reports it.
 *
 * @param id the ID that the cluster chose and never reuses: up to 63 lower-case letters, digits and inner hyphens
 * @param providerId the provider's own name for the machine, which is only shown; empty if it is not known yet
 * @param reason why the provider has ended or stopped the machine, which is shown to operators; empty if unknown.
 */
@Stable
public record Machine(String id, String providerId, State state, String reason) {
    private static final Pattern ID = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    public Machine {
        requireId(id);
        Objects.requireNonNull(providerId);
        Objects.requireNonNull(state);
        reason = reason == null ? "" : reason;
    }

    /** Creates a machine without a reason. */
    public Machine(String id, String providerId, State state) {
        this(id, providerId, state, "");
    }

    /** The state of the machine, whether or not its agent has joined. */
    public enum State {
        STARTING,
        RUNNING,
        /** The provider has given notice that it will take the machine back. */
        INTERRUPTED,
        /** The machine is shutting down or no longer exists. */
        TERMINATED
    }

    /** Returns whether the text is a valid machine ID. */
    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    static void requireId(String text) {
        if (!isId(text)) {
            throw new IllegalArgumentException(
                    "A machine's ID must have up to 63 lower-case letters, digits and inner hyphens; got '%.80s'."
                            .formatted(text));
        }
    }
}
