package io.moorage.agent.runtime.launch;

import java.io.IOException;

/** The failure of a step, whose message is the whole text that the user reads. */
public final class StepFailedException extends IOException {
    private static final long serialVersionUID = 1L;

    public StepFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
