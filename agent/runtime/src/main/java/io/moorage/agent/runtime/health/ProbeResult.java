package io.moorage.agent.runtime.health;

import io.moorage.api.CheckStatus;
import java.util.Optional;

/**
 * What one probe found.
 *
 * @param found as a check tells it: without a value if there was no answer
 * @param problem why a health check takes it for a failure: what was tried and what came of it; absent if it works
 */
public record ProbeResult(CheckStatus found, Optional<String> problem) {
    static ProbeResult exited(int code) {
        return new ProbeResult(
                new CheckStatus.Command(Optional.of(code)),
                code == 0 ? Optional.empty() : Optional.of("Command returned exit status %d".formatted(code)));
    }

    /** The command did not end by itself, or never began. */
    public static ProbeResult noExit(String problem) {
        return new ProbeResult(new CheckStatus.Command(Optional.empty()), Optional.of(problem));
    }

    /** Returns whether an HTTP probe received a status from 100 to 199 and no final response. */
    boolean informational() {
        return found instanceof CheckStatus.Http http
                && http.statusCode().filter(status -> status / 100 == 1).isPresent();
    }

    boolean works() {
        return problem.isEmpty();
    }
}
