package io.moorage.master.tokens;

import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.tokens.RestoredTokens;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Tokens;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.TokenApi;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Exchanges renewing credentials for short-lived tokens. Only the start and end of a session are stored and audited. */
public record RenewalRoutes(Tokens tokens, Supplier<Duration> lifetime, InstantSource clock) implements Feature {
    private static final Pattern SESSION = Pattern.compile("[\\w-]{1,64}");

    @Override
    public void mount(Routes routes) {
        routes.handle(TokenApi.RENEW_TOKEN, this::renew);
        routes.handle(TokenApi.END_SESSION, call -> {
            var session = session(call);
            call.master()
                    .tickets()
                    .submitAuthorized(
                            call.context(), ticket -> new Command.RevokeToken(ticket, session.id()), new Empty());
        });
    }

    private void renew(Call<Empty, TokenApi.RenewedToken> call) {
        var session = session(call);
        var ttl = lifetime.get();
        var response = new TokenApi.RenewedToken(
                tokens.renewed(session.id(), clock.instant().plus(ttl)), ttl.toSeconds());
        call.context().response().putHeader("cache-control", "no-store");
        if (call.published().state().decided().tokens().containsKey(session.id())) {
            AuditLog.omit(call.context());
            call.respond(response);
        } else {
            call.master()
                    .tickets()
                    .submitAuthorized(call.context(), ticket -> new Command.IssueToken(ticket, session), response);
        }
    }

    private IssuedToken session(Call<?, ?> call) {
        var credential = authenticate(call);
        var name = call.parameter("session");
        if (!SESSION.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "A session name must have 1 to 64 letters, digits, dashes or underscores.");
        }
        return credential.session(name, clock.instant());
    }

    private IssuedToken authenticate(Call<?, ?> call) {
        var context = call.context();
        var credential = Optional.ofNullable(context.request().getHeader("authorization"))
                .flatMap(header -> tokens.credentialId(header.replaceFirst("(?i)^bearer +", "")))
                .flatMap(id -> RestoredTokens.usable(call.published().state().decided(), id));
        if (credential.isPresent()) {
            Caller.signIn(context, credential.get().principal());
            return credential.get();
        }
        AuditLog.omit(context); // A proxy keeps trying.
        if (!call.published().leads()) {
            throw new HttpException(503, "This master is not the leader and cannot validate your credential yet.");
        }
        context.response().putHeader("www-authenticate", "Bearer realm=\"moorage\"");
        throw new HttpException(
                401,
                "Cannot renew the token: the credential was revoked or is for another cluster. Create one with 'moor token create NAME --renewing ingress|monitoring'.");
    }
}
