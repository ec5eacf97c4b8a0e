package io.moorage.engine.command.tokens;

import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.state.Decided;
import java.util.List;

/** The markers of tokens that were revoked or used up. */
public final class EndedTokens {
    private EndedTokens() {}

    /** Returns the changes that store a marker and delete the token that it {@link IssuedToken#ends}. */
    public static List<DurableChange> changes(IssuedToken marker) {
        return List.of(
                new DurableChange.TokenIssued(marker),
                new DurableChange.TokenRevoked(marker.ends().orElseThrow()));
    }

    public static boolean isRevoked(Decided decided, IssuedToken token) {
        var listed = decided.tokens().get(token.id());
        return decided.tokens().containsKey(token.revocation().id())
                || (listed != null && RestoredTokens.isSuspended(decided, listed));
    }

    static boolean isUsed(Decided decided, IssuedToken token) {
        return decided.tokens().containsKey(token.usedBy("").id());
    }
}
