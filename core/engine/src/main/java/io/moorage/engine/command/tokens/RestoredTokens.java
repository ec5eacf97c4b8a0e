package io.moorage.engine.command.tokens;

import io.moorage.api.TaskToken;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.RestoreHold;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tokens of a backup, any of which may have been revoked after it. They are suspended until the cluster has
 * {@link IssuedToken#REVOCATIONS_READ}, and a confirmation of the restore before that revokes them.
 */
public final class RestoredTokens {

    private RestoredTokens() {}

    /** Returns whether the backup's tokens, and those of tasks with a submitter, are suspended. */
    public static boolean areSuspended(Decided decided) {
        return backupTime(decided).isPresent() && !decided.tokens().containsKey(IssuedToken.REVOCATIONS_READ.id());
    }

    /** Returns the record of a token unless it is suspended. */
    public static Optional<IssuedToken> usable(Decided decided, String id) {
        return Optional.ofNullable(decided.tokens().get(id)).filter(token -> !isSuspended(decided, token));
    }

    /** Returns the suspended tokens and credentials, sorted by ID. */
    public static List<IssuedToken> suspended(Decided decided) {
        return decided.tokens().values().stream()
                .filter(token -> !token.isMarker() && token.sessionOf().isEmpty() && isSuspended(decided, token))
                .sorted(Comparator.comparing(IssuedToken::id))
                .toList();
    }

    static boolean isSuspended(Decided decided, IssuedToken token) {
        return areSuspended(decided)
                && !token.issuedAt().isAfter(backupTime(decided).orElseThrow());
    }

    static Result revocationsRead(View view) {
        return areSuspended(view.decided())
                ? new Result.Draft()
                        .change(new DurableChange.TokenIssued(IssuedToken.REVOCATIONS_READ))
                        .build()
                : Result.Outcome.NOTHING;
    }

    /** Adds what the confirmation of a restore changes about the tokens. */
    public static void confirm(View view, Result.Draft draft, Instant now) {
        var decided = view.decided();
        if (areSuspended(decided)) {
            var tokens = suspended(decided);
            tokens.forEach(token -> RevokeTokenHandler.end(view, token.revocation(), draft));
            Stream.concat(
                            tokens.stream()
                                    .filter(token -> !token.joins())
                                    .map(token -> Submitters.current(decided, token.principal())),
                            view.agents().stream()
                                    .flatMap(agent -> agent.tasks().values().stream())
                                    .flatMap(task -> TaskToken.submitterOf(task.info()).stream()))
                    .distinct()
                    .sorted()
                    .forEach(submitter -> RevokeTokenHandler.end(view, Submitters.revocation(submitter, now), draft));
        } else if (decided.tokens().containsKey(IssuedToken.REVOCATIONS_READ.id())) {
            draft.change(new DurableChange.TokenRevoked(IssuedToken.REVOCATIONS_READ.id()));
        }
    }

    /** A hold without a backup does not count, because one agent can cause it. */
    private static Optional<Instant> backupTime(Decided decided) {
        return decided.hold().map(hold -> hold.start().backupTakenAt()).filter(at -> !at.equals(RestoreHold.NO_BACKUP));
    }
}
