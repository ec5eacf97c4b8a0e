package io.moorage.engine.command.tokens;

import io.moorage.engine.change.DurableChange.TokenIssued;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command.IssueToken;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import java.time.Instant;

/** Lets somebody in by a token; what makes it one is known to its bearer alone. */
public final class IssueTokenHandler implements Handler<IssueToken> {
    /** That are valid at a time. */
    static final int MAX = 1_000;

    @Override
    public Result handle(View view, IssueToken command, Instant now) {
        var token = command.token();
        if (command.loginId().isPresent()) {
            return LoginHandler.handle(view, token, command.loginId().get(), now);
        }
        if (token.sessionOf().isPresent()) {
            return SessionHandler.open(view, token, token.sessionOf().get());
        }
        if (token.equals(IssuedToken.REVOCATIONS_READ)) {
            return RestoredTokens.revocationsRead(view);
        }
        if (token.joins()) {
            return JoinHandler.list(view, token);
        }
        if (token.marksUse()) {
            return JoinHandler.use(view, token);
        }
        if (token.ends().isPresent()) {
            return RevokeTokenHandler.end(view, token, new Result.Draft()).build();
        }
        long valid = view.decided().tokens().values().stream()
                .filter(known -> !known.fromSingleSignOn()
                        && !known.isMarker()
                        && !known.joins()
                        && known.sessionOf().isEmpty()
                        && known.expiresAt().isAfter(now))
                .count();
        if (valid >= MAX) {
            return new Result.Refusal(
                    RefusalCode.CALLER_INVALID,
                    "Cannot issue a token for '%s': the limit of %d valid tokens has been reached. Revoke some tokens or use shorter lifetimes."
                            .formatted(token.principal(), valid));
        }
        return new Result.Draft()
                .change(new TokenIssued(token))
                .effect(new Note("An operator issued token '%s' for '%s', valid until %s."
                        .formatted(
                                token.id(),
                                token.principal(),
                                token.renews().isPresent() ? "it is revoked" : token.expiresAt())))
                .build();
    }
}
