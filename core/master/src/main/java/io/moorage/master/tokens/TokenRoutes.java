package io.moorage.master.tokens;

import io.moorage.api.Role;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.master.identity.Action;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Sequence;
import io.moorage.protocol.api.TokenApi;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The routes that issue, list and revoke tokens. The token itself is in one answer, and nowhere else. */
public final class TokenRoutes implements Feature {
    private static final String PRINCIPAL = "principal";
    private static final String ROLES = "roles";
    private static final String READ_ONLY = "readOnly";
    private static final String TTL = "ttlSeconds";

    private final Vertx vertx;
    private final MasterLoop loop;
    private final TokenIssuer issuer;
    private final Visible visible;
    private final PendingTickets tickets;

    public TokenRoutes(Vertx vertx, MasterLoop loop, TokenIssuer issuer, Visible visible, PendingTickets tickets) {
        this.vertx = vertx;
        this.loop = loop;
        this.issuer = issuer;
        this.visible = visible;
        this.tickets = tickets;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(TokenApi.LIST_TOKENS, this::list);
        routes.add(TokenApi.CREATE_TOKEN, this::issue);
        routes.command(
                TokenApi.REVOKE_TOKEN, (call, ticket) -> new Command.RevokeToken(ticket, call.parameter("tokenId")));
    }

    /** Those that one may revoke, the next to expire first. */
    private void list(RoutingContext context) {
        var caller = Caller.of(context);
        var list = new JsonArray();
        loop.published().state().decided().tokens().values().stream()
                .filter(token ->
                        visible.authority().allows(caller, Action.MANAGE_TOKEN, Optional.of(token.principal())))
                .sorted(Comparator.comparing(IssuedToken::expiresAt).thenComparing(IssuedToken::id))
                .forEach(token -> list.add(json(token)));
        Answers.json(context, 200, new JsonObject().put("tokens", list));
    }

    private static JsonObject json(IssuedToken token) {
        return new JsonObject()
                .put("id", token.id())
                .put(PRINCIPAL, token.principal())
                .put(
                        ROLES,
                        new JsonArray(token.roles().stream().map(Role::value).toList()))
                .put(READ_ONLY, token.readOnly())
                .put("issuedAt", token.issuedAt().toString())
                .put("expiresAt", token.expiresAt().toString());
    }

    private void issue(RoutingContext context) {
        JsonBody.read(vertx, context, Set.of(PRINCIPAL, ROLES, READ_ONLY, TTL), body -> {
            if (!(body.getValue(PRINCIPAL) instanceof String principal)
                    || !(body.getValue(TTL) instanceof Number seconds)
                    || !(body.getValue(READ_ONLY, false) instanceof Boolean readOnly)) {
                throw new IllegalArgumentException(
                        "The request body must be {\"principal\": NAME, \"ttlSeconds\": SECONDS}, optionally with \"roles\": [...] and \"readOnly\": true.");
            }
            var life = Duration.ofSeconds(Math.min(seconds.longValue(), Integer.MAX_VALUE));
            var token = issuer.make(principal, roles(body), readOnly, life);
            tickets.submit(context, ticket -> new Command.IssueToken(ticket, token), new Issued(token));
        });
    }

    private static List<Role> roles(JsonObject body) {
        if (body.getValue(ROLES, new JsonArray()) instanceof JsonArray names
                && names.stream().allMatch(String.class::isInstance)) {
            return names.stream()
                    .map(String.class::cast)
                    .map(Role::new)
                    .distinct()
                    .toList();
        }
        throw new IllegalArgumentException("'%s' must be a list of role names.".formatted(ROLES));
    }

    private final class Issued implements PendingTickets.Reply {
        private final IssuedToken token;

        Issued(IssuedToken token) {
            this.token = token;
        }

        @Override
        public void confirmed(RoutingContext request, String sequence) {
            request.response().putHeader(Sequence.HEADER, sequence).putHeader("cache-control", "no-store");
            Answers.json(request, 200, json(token).put("token", issuer.text(token)));
        }

        @Override
        public void refused(RoutingContext request, RefusalCode code, String sentence) {
            Answers.refuse(request, PendingTickets.statusOf(code), sentence);
        }

        @Override
        public void unknown(RoutingContext request, String sentence) {
            Answers.unknown(request, sentence);
        }

        @Override
        public void later(RoutingContext request, String sentence) {
            Answers.later(request, sentence);
        }
    }
}
