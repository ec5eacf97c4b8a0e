package io.moorage.agent.runtime.extension;

import org.jspecify.annotations.Nullable;

/** A failure of a plugin's extension. The message names the extension and the cause. */
public final class ExtensionException extends Exception {
    private static final long serialVersionUID = 1;

    ExtensionException(String message) {
        super(message);
    }

    ExtensionException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
