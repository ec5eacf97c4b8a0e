package io.moorage.engine.command.tokens;

import io.moorage.api.TaskToken;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.LiveTask;
import java.time.Instant;
import java.util.List;

/**
 * The names under which principals submit tasks with tokens: {@code PRINCIPAL#N}, after N revocations of the principal. So a principal
 * that gets access again can submit new tasks, while its earlier ones stay revoked.
 */
public final class Submitters {
    private Submitters() {}

    public static String current(Decided decided, String principal) {
        int revocations = 0;
        while (isRevoked(decided, principal + "#" + revocations)) {
            revocations++;
        }
        return principal + "#" + revocations;
    }

    public static boolean isRevoked(Decided decided, LiveTask task) {
        return TaskToken.submitterOf(task.info())
                .filter(submitter -> isRevoked(decided, submitter) || RestoredTokens.areSuspended(decided))
                .isPresent();
    }

    private static boolean isRevoked(Decided decided, String submitter) {
        return decided.tokens().containsKey(revocation(submitter, Instant.EPOCH).id());
    }

    /** The marker never expires, because a stored workload can start tasks at any time. */
    static IssuedToken revocation(String submitter, Instant now) {
        return new IssuedToken("tasks." + submitter, submitter, List.of(), true, now, IssuedToken.NEVER).revocation();
    }
}
