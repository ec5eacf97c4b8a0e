package io.moorage.engine.command.tokens;

import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.change.DurableChange.TokenRevoked;
import io.moorage.engine.command.Command.RevokeToken;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import java.time.Instant;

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
                : end(view, token.revocation());
        return result.effect(new Note("Revoked token '%s' of '%s'.".formatted(token.id(), token.principal())))
                .build();
    }

    /** Stores a revocation, and deletes its token with that token's sessions. */
    static Result.Draft end(View view, IssuedToken revocation) {
        var result = new Result.Draft();
        SessionHandler.newestFirst(view, revocation.ends().orElseThrow())
                .forEach(id -> result.change(new TokenRevoked(id)));
        EndedTokens.changes(revocation).forEach(result::change);
        return result;
    }
}
