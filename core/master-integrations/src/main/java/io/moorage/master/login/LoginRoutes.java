package io.moorage.master.login;

import io.moorage.api.Role;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.tokens.LoginHandler;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.OidcConfig;
import io.moorage.master.identity.Tokens;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.tokens.TokenRoutes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.LoginApi;
import io.moorage.protocol.api.TokenApi;
import io.moorage.protocol.json.RecordReader;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Starts and finishes a single sign-on, and signs out. Nothing is stored until the provider has confirmed a user.
 *
 * <p>If the leader fails after it has redeemed a code, the user must sign in again.
 */
public final class LoginRoutes implements Feature {
    private static final int PORT_MAX = 65_535;

    private final MasterContext master;
    private final Tokens tokens;
    private final Supplier<Optional<OidcConfig>> config;
    private final InstantSource clock;
    private Optional<ProviderCalls> current = Optional.empty();

    public LoginRoutes(
            MasterContext master, Tokens tokens, Supplier<Optional<OidcConfig>> config, InstantSource clock) {
        this.master = master;
        this.tokens = tokens;
        this.config = config;
        this.clock = clock;
    }

    /** Keeps the provider's metadata and keys until its settings change. */
    private synchronized Optional<ProviderCalls> provider() {
        var wanted = config.get();
        if (!current.map(ProviderCalls::config).equals(wanted)) {
            current = wanted.map(given -> new ProviderCalls(given, clock));
        }
        return current;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(
                LoginApi.GET_LOGIN_METHODS,
                call -> call.respond(new LoginApi.LoginMethods(provider().isPresent())));
        routes.handle(LoginApi.START_LOGIN, this::start);
        routes.add(
                LoginApi.FINISH_LOGIN,
                context -> JsonBody.read(
                        context,
                        LoginApi.FINISH_LOGIN.request(),
                        json -> finish(context, RecordReader.REQUEST.read(json, LoginApi.LoginResult.class))));
        routes.command(
                LoginApi.LOG_OUT,
                (call, ticket) -> new Command.RevokeToken(
                        ticket,
                        call.caller()
                                .token()
                                .filter(id -> call.caller().signedIn())
                                .orElseThrow(() -> new HttpException(
                                        409, "This token is not from single sign-on. Use 'moor token revoke'."))));
        routes.handle(LoginApi.CHECK_LOGIN_PROVIDER, this::check);
    }

    private void start(Call<Empty, LoginApi.LoginStart> call) {
        var attempt = LoginAttempt.start(tokens, redirect(call), clock.instant());
        call.context().response().putHeader("cache-control", "no-store");
        ask(client -> client.authorizationUrl(attempt))
                .onSuccess(
                        url -> call.respond(new LoginApi.LoginStart(url.toString(), attempt.state(), attempt.text())))
                .onFailure(failure -> fail(call.context(), failure));
    }

    /** A client chooses only between this master's console and a port on its own loopback address. */
    private static URI redirect(Call<?, ?> call) {
        var request = call.context().request();
        var port = call.query("port");
        if (port.isEmpty()) {
            var authority = request.authority();
            if (authority == null) {
                throw new IllegalArgumentException("The request has no valid Host header.");
            }
            return URI.create("%s://%s%s/"
                    .formatted(request.scheme(), authority.host(), authority.port() < 0 ? "" : ":" + authority.port()));
        }
        if (!port.get().matches("[1-9][0-9]{0,4}") || Integer.parseInt(port.get()) > PORT_MAX) {
            throw new IllegalArgumentException("The port must be between 1 and %d.".formatted(PORT_MAX));
        }
        return URI.create("http://127.0.0.1:" + port.get() + LoginApi.CALLBACK_PATH);
    }

    private void finish(RoutingContext context, LoginApi.LoginResult result) {
        if (result.code().isBlank()) {
            throw new IllegalArgumentException("The code is empty.");
        }
        LoginAttempt attempt;
        try {
            attempt = LoginAttempt.resume(tokens, result.attempt(), result.state(), clock.instant());
        } catch (LoginException invalid) {
            fail(context, invalid);
            return;
        }
        // The engine checks this again, for concurrent requests.
        if (master.loop().published().state().decided().tokens().containsKey(IssuedToken.markerId(attempt.id()))) {
            throw new HttpException(409, LoginHandler.ALREADY_USED);
        }
        ask(client -> client.redeem(attempt, result.code()))
                .compose(user -> issue(context, attempt, user))
                .onFailure(failure -> fail(context, failure));
    }

    private Future<Void> issue(RoutingContext context, LoginAttempt attempt, UserClaims user) {
        try {
            var principal = user.principal();
            Caller.signIn(context, principal);
            var rights = user.rights();
            var now = clock.instant();
            var token = new IssuedToken(
                    Tokens.newId(),
                    principal,
                    rights.roles(),
                    rights.readOnly(),
                    now,
                    now.plus(user.config().tokenLifetime()));
            AuditLog.asked(
                    context,
                    JsonObject.of(
                            "subject", user.claims().get("sub"),
                            "tokenId", token.id(),
                            "roles", token.roles().stream().map(Role::value).toList(),
                            "readOnly", token.readOnly()));
            context.response().putHeader("cache-control", "no-store");
            master.tickets()
                    .submitWithResponse(
                            context,
                            ticket -> new Command.IssueToken(ticket, token, Optional.of(attempt.id())),
                            new TokenApi.CreatedToken(TokenRoutes.describe(token), tokens.of(token.id())));
            return Future.succeededFuture();
        } catch (LoginException rejected) {
            return Future.failedFuture(rejected);
        }
    }

    private void check(Call<Empty, LoginApi.ProviderCheck> call) {
        var provider = provider();
        if (provider.isEmpty()) {
            call.respond(new LoginApi.ProviderCheck(Optional.empty(), Optional.empty()));
            return;
        }
        var issuer = Optional.of(provider.get().config().issuer().toString());
        var attempt =
                LoginAttempt.start(tokens, URI.create("http://127.0.0.1" + LoginApi.CALLBACK_PATH), clock.instant());
        ask(client -> client.check(attempt))
                .onSuccess(problem -> call.respond(new LoginApi.ProviderCheck(issuer, problem)))
                .onFailure(failure -> fail(call.context(), failure));
    }

    /** Completes on the event loop of the request. */
    private <T> Future<T> ask(ProviderCalls.Use<T> use) {
        var calls = provider()
                .orElseThrow(() -> new HttpException(
                        404, "The cluster has no single sign-on; it needs the setting 'oidc-issuer'."));
        return Future.fromCompletionStage(calls.run(use), master.vertx().getOrCreateContext());
    }

    private static void fail(RoutingContext context, Throwable failure) {
        if (!(failure instanceof LoginException login)) {
            context.fail(failure);
            return;
        }
        Answers.refuse(context, login.status(), login.reason());
    }
}
