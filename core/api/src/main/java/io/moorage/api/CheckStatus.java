package io.moorage.api;

import io.moorage.api.format.TypeName;
import java.util.Optional;

/**
 * The latest result of a task's check. The value is empty until the first result, and when the check can no longer
 * produce one.
 */
@Experimental
public sealed interface CheckStatus {
    /** The exit code of a command check. */
    @TypeName("Command")
    record Command(Optional<Integer> exitCode) implements CheckStatus {}

    /** The response to an HTTP check. See {@link CheckInfo#reportBodyUntil} for its body. */
    @TypeName("Http")
    record Http(Optional<Integer> statusCode, Optional<Body> body) implements CheckStatus {
        public Http {
            body = body == null ? Optional.empty() : body;
        }

        public Http(Optional<Integer> statusCode) {
            this(statusCode, Optional.empty());
        }
    }

    /** The start of a response's body, decoded as UTF-8. */
    record Body(String contentType, String text) {
        public static final int BYTES_MAX = 2048;
    }

    /** The outcome of a TCP check's connection attempt. */
    @TypeName("Tcp")
    record Tcp(Optional<Boolean> succeeded) implements CheckStatus {}

    /** Returns an empty result of the type that matches the check's probe. */
    static CheckStatus none(CheckInfo check) {
        return switch (check.probe()) {
            case HealthCheck.Command command -> new Command(Optional.empty());
            case HealthCheck.Http http -> new Http(Optional.empty());
            case HealthCheck.Tcp tcp -> new Tcp(Optional.empty());
        };
    }
}
