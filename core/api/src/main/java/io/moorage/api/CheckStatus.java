package io.moorage.api;

import io.moorage.api.format.TypeName;
import java.util.Optional;

/**
 * The latest result of a task's check. The value is empty until the first result, and when the check can no longer
 * produce one.
 */
public sealed interface CheckStatus {
    /** The exit code of a command check. */
    @TypeName("Command")
    record Command(Optional<Integer> exitCode) implements CheckStatus {}

    /** The response status of an HTTP check. */
    @TypeName("Http")
    record Http(Optional<Integer> statusCode) implements CheckStatus {}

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
