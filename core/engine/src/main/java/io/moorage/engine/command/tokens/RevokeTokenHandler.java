package io.moorage.engine.command.tokens;

import io.moorage.engine.change.DurableChange.TokenRevoked;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command.RevokeToken;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.Decided;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Lets nobody in by a token any more. */
public final class RevokeTokenHandler implements Handler<RevokeToken> {
    @Override
    public Result handle(View view, RevokeToken command, Instant now) {
        var token = view.decided().tokens().get(command.id());
        if (token == null || token.isMarker()) {
            return new Result.Refusal(
                    RefusalCode.CALLER_NOT_FOUND,
                    "Cannot revoke token '%s': it does not exist, has expired or was already revoked. List the tokens to find a valid ID."
                            .formatted(command.id()));
        }
        // A session's tokens expire within minutes, so it needs no marker.
        var result = token.sessionOf().isPresent()
                ? new Result.Draft().change(new TokenRevoked(token.id()))
                : end(view, token.revocation(), new Result.Draft());
        return result.effect(new Note("Revoked token '%s' of '%s'.".formatted(token.id(), token.principal())))
                .build();
    }

    /** Unlike the expiry or revocation of one token, this also ends the tokens of the principal's tasks. */
    public static Result revokeAll(View view, String principal, Instant now) {
        var result = new Result.Draft();
        revocable(view.decided(), principal).forEach(token -> end(view, token.revocation(), result));
        var tasks = Submitters.revocation(Submitters.current(view.decided(), principal), now);
        return end(view, tasks, result)
                .effect(new Note("Revoked the tokens of '%s' and of its tasks.".formatted(principal)))
                .build();
    }

    /** Returns a principal's tokens and credentials, sorted by ID. */
    public static List<IssuedToken> revocable(Decided decided, String principal) {
        return decided.tokens().values().stream()
                .filter(token -> token.principal().equals(principal)
                        && !token.isMarker()
                        && token.sessionOf().isEmpty())
                .sorted(Comparator.comparing(IssuedToken::id))
                .toList();
    }

    /** Stores a revocation, and deletes its token with that token's sessions. */
    static Result.Draft end(View view, IssuedToken revocation, Result.Draft result) {
        SessionHandler.newestFirst(view, revocation.ends().orElseThrow())
                .forEach(id -> result.change(new TokenRevoked(id)));
        EndedTokens.changes(revocation).forEach(result::change);
        return result;
    }
}
