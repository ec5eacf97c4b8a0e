package io.moorage.replay.cluster;

/** A history, a change or a plugin that cannot be replayed. The message names the cause. */
public final class ReplayException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ReplayException(String message) {
        super(message);
    }

    public ReplayException(String message, Throwable cause) {
        super(message, cause);
    }
}
