package io.moorage.master.tokens;

import io.moorage.api.Role;
import io.moorage.api.TaskToken;
import io.moorage.api.TokenScope;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.tokens.RevokeTokenHandler;
import io.moorage.engine.command.tokens.Submitters;
import io.moorage.master.identity.Action;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.TokenApi;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Creates, lists and revokes tokens. Only the response to its creation contains the token itself. */
public record TokenRoutes(TokenIssuer issuer) implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.handle(TokenApi.LIST_TOKENS, call -> call.respond(list(call)));
        routes.handle(TokenApi.CREATE_TOKEN, this::create);
        routes.handle(TokenApi.CREATE_CREDENTIAL, this::createCredential);
        routes.handle(TokenApi.REVOKE_PRINCIPAL, TokenRoutes::revokePrincipal);
        routes.command(
                TokenApi.REVOKE_TOKEN, (call, ticket) -> new Command.RevokeToken(ticket, call.parameter("tokenId")));
    }

    /** Returns the tokens that the caller may revoke, the next to expire first. */
    private static TokenApi.TokenList list(Call<?, ?> call) {
        var authority = call.master().authority();
        return new TokenApi.TokenList(call.published().state().decided().tokens().values().stream()
                .filter(token -> !token.isMarker() && token.sessionOf().isEmpty())
                .filter(token -> authority.allows(call.caller(), Action.MANAGE_TOKEN, Optional.of(token.principal())))
                .sorted(Comparator.comparing(IssuedToken::expiresAt).thenComparing(IssuedToken::id))
                .map(TokenRoutes::describe)
                .toList());
    }

    private static void revokePrincipal(Call<TokenApi.RevocationRequest, TokenApi.Revocation> call) {
        var principal = call.body().principal();
        if (!principal.matches("\\P{Cntrl}{1,1024}")) {
            throw new IllegalArgumentException("A principal must be 1 to 1024 printable characters long.");
        }
        var state = call.published().state();
        var submitter = Optional.of(Submitters.current(state.decided(), principal));
        var tokens = RevokeTokenHandler.revocable(state.decided(), principal).stream()
                .map(IssuedToken::id)
                .toList();
        var tasks = state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> !task.latest().terminal()
                        && TaskToken.submitterOf(task.info()).equals(submitter))
                .map(task -> new TokenApi.RevokedTask(
                        task.key().frameworkId().value(),
                        task.key().taskId().value(),
                        task.role().value()))
                .sorted(Comparator.comparing(TokenApi.RevokedTask::taskId))
                .toList();
        call.submit(ticket -> new Command.RevokePrincipal(ticket, principal), new TokenApi.Revocation(tokens, tasks));
    }

    private void create(Call<TokenApi.TokenRequest, TokenApi.CreatedToken> call) {
        var request = call.body();
        var roles = request.roles().orElse(List.of()).stream()
                .map(Role::new)
                .distinct()
                .toList();
        boolean readOnly = request.readOnly().orElse(false);
        var lifetime = Duration.ofSeconds(Math.min(request.ttlSeconds().longValue(), Integer.MAX_VALUE));
        var token = issuer.make(request.principal(), roles, readOnly, lifetime);
        boolean limited = readOnly || !roles.isEmpty();
        if (limited == request.admin().orElse(false)) {
            throw new IllegalArgumentException(
                    "Cannot create a token for '%s': %s"
                            .formatted(
                                    token.principal(),
                                    limited
                                            ? "an administrator's token has no roles and is not read-only. Omit --admin ('admin' in the API)."
                                            : "the request does not specify its access. Pass --role ROLE, --read-only or --admin ('roles', 'readOnly' or 'admin' in the API)."));
        }
        issue(call, token);
    }

    private void createCredential(Call<TokenApi.CredentialRequest, TokenApi.CreatedToken> call) {
        var request = call.body();
        var scope = TokenScope.parse(request.scope())
                .filter(known -> known == TokenScope.INGRESS || known == TokenScope.MONITORING)
                .orElseThrow(() -> new IllegalArgumentException(
                        "The scope of a renewing credential must be 'ingress' or 'monitoring'."));
        var roles = request.roles().orElse(List.of()).stream().map(Role::new).distinct();
        issue(call, issuer.credential(request.principal(), roles.toList(), scope));
    }

    private void issue(Call<?, TokenApi.CreatedToken> call, IssuedToken token) {
        call.context().response().putHeader("cache-control", "no-store");
        call.submit(
                ticket -> new Command.IssueToken(ticket, token),
                new TokenApi.CreatedToken(describe(token), issuer.text(token)));
    }

    public static TokenApi.Token describe(IssuedToken token) {
        var roles = token.roles().stream().map(Role::value).toList();
        return new TokenApi.Token(
                token.id(),
                token.principal(),
                roles,
                token.readOnly(),
                token.issuedAt(),
                token.expiresAt(),
                token.renews().map(TokenScope::word));
    }
}
