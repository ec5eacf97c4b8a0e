package io.moorage.master.identity;

import io.moorage.api.TokenScope;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.tokens.RestoredTokens;
import io.moorage.engine.state.Decided;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who somebody is by what {@code Authorization} has: Basic, with a secret of the credentials, or Bearer, with a token; a token is
 * taken as the secret of a Basic one, too, for tools that know nothing else.
 */
final class Proofs {
    private final ActiveRules rules;
    private final Tokens tokens;
    private final MasterLoop loop;
    private final InstantSource clock;
    private final Delegations delegations = new Delegations();

    /** What came of it. */
    sealed interface Found {
        record Known(Caller caller) implements Found {}

        record Nobody() implements Found {}

        /** The token is one of ours, and this master does not know yet whether it was revoked. */
        record Unsettled(String tokenId) implements Found {}

        /** This master does not know whether the password has changed; {@code lastKnown} is the result if it has not. */
        record UnsettledPassword(Found lastKnown) implements Found {}

        /** The password needs a slow hash first. */
        record Unchecked(PasswordChecks.Attempt attempt) implements Found {}
    }

    Proofs(ActiveRules rules, Tokens tokens, MasterLoop loop, InstantSource clock) {
        this.rules = rules;
        this.tokens = tokens;
        this.loop = loop;
        this.clock = clock;
    }

    Delegations delegations() {
        return delegations;
    }

    Found of(@Nullable String authorization) {
        if (authorization == null) {
            return new Found.Nobody();
        }
        int blank = authorization.indexOf(' ');
        var scheme = blank < 0 ? "" : authorization.substring(0, blank).toLowerCase(Locale.ROOT);
        var said = authorization.substring(blank + 1).strip();
        return switch (scheme) {
            case "basic" -> basic(said);
            case "bearer" -> bearer(said);
            default -> new Found.Nobody();
        };
    }

    /** Returns the header's password if it needs a slow hash before {@link #of} can identify the caller. */
    Optional<PasswordChecks.Attempt> unchecked(@Nullable String authorization) {
        return authorization != null
                        && authorization.regionMatches(true, 0, "basic ", 0, 6)
                        && of(authorization) instanceof Found.Unchecked unchecked
                ? Optional.of(unchecked.attempt())
                : Optional.empty();
    }

    private Found basic(String encoded) {
        String said;
        try {
            said = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return new Found.Nobody();
        }
        int colon = said.indexOf(':');
        if (colon < 0) {
            return new Found.Nobody();
        }
        var principal = said.substring(0, colon);
        var secret = said.substring(colon + 1);
        // The principal of a single sign-on contains a colon, and a token never does.
        int last = said.lastIndexOf(':');
        var token = said.substring(last + 1);
        var passwords = rules.current().credentials();
        var checked = passwords.check(principal, secret);
        boolean listed = checked.orElse(false);
        if (listed || tokens.read(token).isEmpty()) {
            if (checked.isEmpty() && passwords instanceof StoredPasswords stored) {
                return new Found.Unchecked(new PasswordChecks.Attempt(stored, principal, secret));
            }
            var lastKnown = listed ? new Found.Known(Caller.of(principal)) : new Found.Nobody();
            return rules.settled() ? lastKnown : new Found.UnsettledPassword(lastKnown);
        }
        var found = bearer(token);
        boolean another = found instanceof Found.Known known
                && !known.caller().principal().equals(Optional.of(said.substring(0, last)));
        return another ? new Found.Nobody() : found;
    }

    Found bearer(String token) {
        var claim = tokens.read(token);
        if (claim.isEmpty()) {
            return delegations.caller(token).<Found>map(Found.Known::new).orElseGet(Found.Nobody::new);
        }
        return switch (claim.get()) {
            case Tokens.Claim.Owners owners ->
                Tokens.valid(owners, clock.instant()) ? new Found.Known(Caller.OWNER) : new Found.Nobody();
            case Tokens.Claim.Issued issued -> issued(issued.id());
            case Tokens.Claim.Renewed renewed ->
                renewed.expiresAt().isAfter(clock.instant()) ? issued(renewed.holder()) : new Found.Nobody();
            case Tokens.Claim.Credential credential -> new Found.Nobody();
        };
    }

    private Found issued(String id) {
        var published = loop.readable();
        if (!published.leads()) {
            return new Found.Unsettled(id);
        }
        return TokenHoldingTask.parse(id)
                .map(task -> ofTask(task, published))
                .or(() -> known(published.state().decided(), id))
                .orElseGet(Found.Nobody::new);
    }

    private Found ofTask(TokenHoldingTask task, Published published) {
        if (task.runsIn(published.state())) {
            return new Found.Known(task.caller(rules.current().launchPolicy()));
        }
        // After a failover, its agent may not have reported its tasks yet.
        return published.knowsAllTasks()
                        || published.state().agent(task.agentId()).isPresent()
                ? new Found.Nobody()
                : new Found.Unsettled(task.text());
    }

    /**
     * As {@link #of}, but a standby without a current copy looks the token up in its registry. That may lack a recent
     * revocation, so this is only for metrics, which are needed most when the master is cut off.
     */
    Found ofScraper(@Nullable String authorization) {
        var found = of(authorization);
        if (found instanceof Found.UnsettledPassword password) {
            return password.lastKnown();
        }
        return found instanceof Found.Unsettled unsettled
                ? loop.committed()
                        .flatMap(decided -> known(decided, unsettled.tokenId()))
                        .or(() -> TokenHoldingTask.parse(unsettled.tokenId())
                                .filter(task -> task.scope() == TokenScope.MONITORING)
                                .map(task -> new Found.Known(
                                        task.caller(rules.current().launchPolicy()))))
                        .orElse(found)
                : found;
    }

    private Optional<Found> known(Decided decided, String id) {
        return RestoredTokens.usable(decided, id)
                .filter(token -> token.expiresAt().isAfter(clock.instant()))
                .flatMap(token ->
                        token.sessionOf().isPresent() ? ofSession(decided, token) : Optional.of(Caller.of(token)))
                .map(Found.Known::new);
    }

    private static Optional<Caller> ofSession(Decided decided, IssuedToken session) {
        return session.sessionOf()
                .flatMap(id -> RestoredTokens.usable(decided, id))
                .flatMap(IssuedToken::renews)
                .map(scope -> Caller.renewed(session.principal(), session.roles(), session.id(), scope, true));
    }

    /** Returns a check of whether a token that is valid now has been revoked. An expired token has not. */
    BooleanSupplier watchRevocation(String id) {
        var expiresAt = Optional.ofNullable(
                        loop.readable().state().decided().tokens().get(id))
                .map(IssuedToken::expiresAt)
                .orElse(Instant.MAX);
        return () -> !valid(id) && clock.instant().isBefore(expiresAt);
    }

    /** Whether the token of that id still lets in; while nobody leads here it does. */
    boolean valid(String id) {
        return !(issued(id) instanceof Found.Nobody);
    }
}
