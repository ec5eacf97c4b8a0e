package io.moorage.engine.command.tokens;

import io.moorage.engine.change.DurableChange.TokenIssued;
import io.moorage.engine.change.DurableChange.TokenRevoked;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Records the processes that use a renewing credential. */
final class SessionHandler {
    /** A killed process leaves its session behind, so a new one replaces the oldest. A running process opens its own again. */
    static final int PER_CREDENTIAL_MAX = 16;

    private SessionHandler() {}

    static Result open(View view, IssuedToken session, String credentialId) {
        if (!view.decided().tokens().containsKey(credentialId)) {
            return new Result.Refusal(
                    RefusalCode.CALLER_NOT_FOUND,
                    "Cannot use credential '%s': it was revoked. Create another one.".formatted(credentialId));
        }
        var result = new Result.Draft();
        newestFirst(view, credentialId)
                .filter(id -> !id.equals(session.id()))
                .skip(PER_CREDENTIAL_MAX - 1L)
                .forEach(id -> result.change(new TokenRevoked(id)));
        return result.change(new TokenIssued(session)).build();
    }

    /** Returns the IDs of a credential's sessions. */
    static Stream<String> newestFirst(View view, String credentialId) {
        return view.decided().tokens().values().stream()
                .filter(token -> token.sessionOf().equals(Optional.of(credentialId)))
                .sorted(Comparator.comparing(IssuedToken::issuedAt).reversed().thenComparing(IssuedToken::id))
                .map(IssuedToken::id);
    }
}
