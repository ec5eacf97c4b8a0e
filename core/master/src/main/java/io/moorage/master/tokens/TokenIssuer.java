package io.moorage.master.tokens;

import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.master.identity.Tokens;
import io.moorage.master.server.MasterContext;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Makes new tokens; they are valid once the registry has them. */
public final class TokenIssuer {
    /** What is longer is a password. */
    public static final Duration LIFE_MAX = Duration.ofDays(90);

    private static final Duration LIFE_MIN = Duration.ofSeconds(1);
    private static final int ROLES_MAX = 100;
    private static final Pattern PRINCIPAL = Pattern.compile("[^\\s\\p{Cntrl}:\"'\\\\]{1,255}");

    private final Tokens tokens;
    private final InstantSource clock;

    public TokenIssuer(Tokens tokens, InstantSource clock) {
        this.tokens = tokens;
        this.clock = clock;
    }

    /** @throws IllegalArgumentException with a sentence if there can be none */
    public IssuedToken make(String principal, List<Role> roles, boolean readOnly, Duration life) {
        if (!PRINCIPAL.matcher(principal).matches()) {
            throw new IllegalArgumentException(
                    "A principal must be 1 to 255 characters long, without whitespace, colons, quotes or backslashes.");
        }
        if (life.compareTo(LIFE_MIN) < 0 || life.compareTo(LIFE_MAX) > 0) {
            throw new IllegalArgumentException(
                    "The token lifetime must be between 1 second and %d days.".formatted(LIFE_MAX.toDays()));
        }
        if (roles.size() > ROLES_MAX) {
            throw new IllegalArgumentException(
                    "A token can be restricted to at most %d roles; use a parent role instead.".formatted(ROLES_MAX));
        }
        var now = clock.instant();
        return new IssuedToken(Tokens.newId(), principal, roles, readOnly, now, now.plus(life));
    }

    /** Creates a renewing credential. */
    IssuedToken credential(String principal, List<Role> roles, TokenScope scope) {
        var token = make(principal, roles, true, LIFE_MAX);
        return new IssuedToken(
                token.id(), principal, roles, true, token.issuedAt(), IssuedToken.NEVER, Optional.of(scope));
    }

    /**
     * Stores an ingress credential for all roles, and responds to the request once it is committed. The route must have authorized the
     * request, and must run on the leader's event loop.
     *
     * @param response builds the response from the credential's text
     */
    public void issueIngressCredential(
            MasterContext master, RoutingContext request, String name, Function<String, Record> response) {
        var credential = credential(name, List.of(), TokenScope.INGRESS);
        request.response().putHeader("cache-control", "no-store");
        master.tickets()
                .submitAuthorized(
                        request,
                        ticket -> new Command.IssueToken(ticket, credential),
                        response.apply(text(credential)));
    }

    /** What its bearer sends. Shown once, and kept nowhere. */
    public String text(IssuedToken token) {
        return token.renews().isPresent() ? tokens.credential(token.id()) : tokens.of(token.id());
    }
}
