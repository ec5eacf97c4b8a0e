package io.moorage.master.login;

import org.jspecify.annotations.Nullable;

/** A failed sign-in, with its HTTP status and a message that contains no code or token. */
final class LoginException extends Exception {
    private static final int QUOTED_CHARS_MAX = 300;

    private final int status;

    private LoginException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** The client's request is wrong. */
    static LoginException invalid(String message) {
        return new LoginException(400, message);
    }

    /** The provider has responded, but the user gets no token. */
    static LoginException rejected(String message) {
        return new LoginException(403, message);
    }

    /** The provider is unreachable or misconfigured. */
    static LoginException provider(String message) {
        return new LoginException(502, message);
    }

    /** Makes text from the provider fit for a message. */
    static String quote(@Nullable Object text) {
        var line = String.valueOf(text).replaceAll("\\p{Cc}", " ");
        return line.length() > QUOTED_CHARS_MAX ? line.substring(0, QUOTED_CHARS_MAX) + "..." : line;
    }

    int status() {
        return status;
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
