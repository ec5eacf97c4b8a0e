package io.moorage.engine.command.tokens;

import io.moorage.engine.change.DurableChange.TokenIssued;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;

/** Lists join tokens, and lets one host use a master's. */
public final class JoinHandler {
    public static final String REVOKED = "The join token was revoked. Create a new one on a master's host.";

    private JoinHandler() {}

    static Result list(View view, IssuedToken token) {
        if (EndedTokens.isRevoked(view.decided(), token)) {
            return new Result.Refusal(RefusalCode.CALLER_INVALID, REVOKED);
        }
        return view.decided().tokens().containsKey(token.id()) || EndedTokens.isUsed(view.decided(), token)
                ? Result.Outcome.NOTHING
                : new Result.Draft().change(new TokenIssued(token)).build();
    }

    /** The same host may repeat its request, because a response can be lost. */
    static Result use(View view, IssuedToken marker) {
        var tokens = view.decided().tokens();
        var listed = tokens.get(marker.ends().orElseThrow());
        if ((listed != null && EndedTokens.isRevoked(view.decided(), listed))
                || tokens.values().stream()
                        .anyMatch(other -> !other.marksUse() && other.ends().equals(marker.ends()))) {
            return new Result.Refusal(RefusalCode.CALLER_INVALID, REVOKED);
        }
        var earlier = tokens.get(marker.id());
        if (earlier != null && !earlier.principal().equals(marker.principal())) {
            return new Result.Refusal(
                    RefusalCode.CALLER_INVALID, "Another host or user has used this token. Each master needs its own.");
        }
        var result = new Result.Draft();
        EndedTokens.changes(marker).forEach(result::change);
        return result.build();
    }
}
