package io.moorage.engine.command.tokens;

import io.moorage.engine.change.DurableChange.TokenIssued;
import io.moorage.engine.change.DurableChange.TokenRevoked;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * Stores the token of a single sign-on, with a record that marks its login attempt as used. The marker outlives the
 * attempt and cannot be revoked, so an attempt gives one token, also across a sign-out or a failover.
 */
public final class LoginHandler {
    /** How long a user has to sign in at the provider. */
    public static final Duration ATTEMPT_LIFETIME = Duration.ofMinutes(10);

    public static final String ALREADY_USED = "This login attempt was already used. Sign in again.";

    /** The rest allows for masters whose clocks differ. */
    static final Duration MARKER_LIFETIME = ATTEMPT_LIFETIME.plusMinutes(5);

    /** Counted apart from operators' tokens, so that users cannot keep an operator from creating one. */
    static final int TOKENS_MAX = 2_000;

    static final int USER_TOKENS_MAX = 10;
    static final int USER_MARKERS_MAX = 30;
    static final int MARKERS_MAX = 2_000;

    private LoginHandler() {}

    static Result handle(View view, IssuedToken token, String loginId, Instant now) {
        var markerId = IssuedToken.markerId(loginId);
        if (view.decided().tokens().containsKey(markerId)) {
            return new Result.Refusal(RefusalCode.CALLER_STALE, ALREADY_USED);
        }
        var valid = view.decided().tokens().values().stream()
                .filter(known -> known.fromSingleSignOn() && known.expiresAt().isAfter(now))
                .toList();
        var markers = valid.stream().filter(IssuedToken::marksLogin).toList();
        var tokens = valid.stream().filter(known -> !known.marksLogin()).toList();
        if (markers.size() >= MARKERS_MAX || ofSameUser(markers, token).size() >= USER_MARKERS_MAX) {
            return refusal(
                    token,
                    "too many sign-ins in the last %d minutes. Retry later.".formatted(MARKER_LIFETIME.toMinutes()));
        }
        var result = new Result.Draft();
        var own = ofSameUser(tokens, token);
        if (own.size() >= USER_TOKENS_MAX) {
            result.change(new TokenRevoked(own.getFirst().id()));
        } else if (tokens.size() >= TOKENS_MAX) {
            return refusal(
                    token,
                    "the limit of %d valid sign-ins has been reached. Ask an operator to revoke some."
                            .formatted(TOKENS_MAX));
        }
        var at = token.issuedAt();
        var marker = new IssuedToken(markerId, token.principal(), List.of(), true, at, at.plus(MARKER_LIFETIME));
        return result.change(new TokenIssued(marker))
                .change(new TokenIssued(token))
                .effect(new Note("'%s' signed in and got token '%s', valid until %s."
                        .formatted(token.principal(), token.id(), token.expiresAt())))
                .build();
    }

    /** The oldest first. */
    private static List<IssuedToken> ofSameUser(List<IssuedToken> records, IssuedToken token) {
        return records.stream()
                .filter(known -> known.principal().equals(token.principal()))
                .sorted(Comparator.comparing(IssuedToken::issuedAt).thenComparing(IssuedToken::id))
                .toList();
    }

    private static Result refusal(IssuedToken token, String cause) {
        return new Result.Refusal(
                RefusalCode.CALLER_INVALID, "Cannot sign in '%s': %s".formatted(token.principal(), cause));
    }
}
