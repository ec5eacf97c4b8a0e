package io.moorage.agent.runtime.health;

import io.moorage.api.CheckInfo;
import io.moorage.api.CheckStatus;
import java.util.List;
import java.util.Optional;

/** Decides which results of a general check are reported. Used by one thread at a time. */
final class CheckTally {
    private final CheckInfo check;
    private Optional<CheckStatus> reported = Optional.empty();
    private boolean passing;
    private int failures;

    /** @param last the result that the agent reported before it restarted */
    CheckTally(CheckInfo check, Optional<CheckStatus> last) {
        this.check = check;
        passing = last.filter(this::passes).isPresent();
    }

    boolean passing() {
        return passing;
    }

    boolean passes(CheckStatus status) {
        var statuses = check.failureThreshold()
                .map(CheckInfo.FailureThreshold::passingStatuses)
                .orElse(List.of());
        return switch (status) {
            case CheckStatus.Http http ->
                http.statusCode()
                        .filter(code -> statuses.isEmpty() ? code >= 200 && code < 400 : statuses.contains(code))
                        .isPresent();
            case CheckStatus.Tcp tcp -> tcp.succeeded().orElse(false);
            case CheckStatus.Command command -> command.exitCode().equals(Optional.of(0));
        };
    }

    /** Records a result, and returns whether to report it. */
    boolean observe(CheckStatus status) {
        boolean passes = passes(status);
        failures = passes || !passing ? 0 : failures + 1;
        if (failures > 0
                && failures
                        < check.failureThreshold()
                                .map(CheckInfo.FailureThreshold::failures)
                                .orElse(1)) {
            return false;
        }
        passing = passes;
        boolean changed = !reported.equals(Optional.of(status));
        reported = Optional.of(status);
        return changed;
    }
}
