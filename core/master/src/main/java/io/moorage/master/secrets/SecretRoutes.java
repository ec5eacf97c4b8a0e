package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.secret.SecretStore;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.SecretApi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The routes that set, list and remove secrets. None returns a value. */
public record SecretRoutes(Secrets secrets, MasterLoop loop, Authority authority, PendingTickets tickets)
        implements Feature {

    /** JSON may need six characters for a byte. */
    private static final int BODY_BYTES_MAX = 7 * SecretStore.VALUE_BYTES_MAX;

    @Override
    public void mount(Routes routes) {
        routes.add(SecretApi.LIST_SECRETS, this::list);
        routes.add(SecretApi.SET_SECRET, this::set);
        routes.command(SecretApi.REMOVE_SECRET, (call, ticket) -> new Command.RemoveSecret(ticket, id(call.context())));
        secrets.exchange().mount(routes);
    }

    private void list(RoutingContext context) {
        var published = loop.published();
        var only = context.queryParam("role");
        var sight = authority.sight(Caller.of(context));
        Predicate<Role> shown = role -> sight.role(role) && (only.isEmpty() || only.contains(role.value()));
        var keyIds = secrets.cipher().keys().ids();
        var stored = published.state().decided().secrets().values().stream()
                .filter(secret -> shown.test(secret.id().role()))
                .sorted(Comparator.comparing(
                        StoredSecret::id,
                        Comparator.comparing(SecretId::role, Role.BY_TREE).thenComparing(SecretId::name)))
                .map(secret -> json(secret.id().role(), secret.id().name())
                        .put("updatedAt", secret.updatedAt().toString())
                        .put("keyAvailable", keyIds.contains(secret.keyId())));
        var waiting = secrets.resolver().waiting().stream()
                .filter(wait -> shown.test(wait.role()))
                .collect(Collectors.groupingBy(
                        wait -> json(wait.role(), wait.name())
                                .put("frameworkId", wait.task().frameworkId().value())
                                .put("message", wait.message()),
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(group -> group.getKey().copy().put("tasks", group.getValue()));
        Answers.json(
                context,
                200,
                new JsonObject()
                        .put("secrets", new JsonArray(stored.toList()))
                        .put("waiting", new JsonArray(waiting.toList())));
    }

    private void set(RoutingContext context) {
        JsonBody.read(context.vertx(), context, BODY_BYTES_MAX, Set.of("value", "base64"), body -> {
            AuditLog.asked(context, new JsonObject()); // Replaces the body, before anything can fail.
            var secret = secrets.cipher().encrypt(id(context), value(body), Instant.now());
            var eventLoop = context.vertx().getOrCreateContext();
            secrets.exchange()
                    .shareCurrent()
                    .onComplete(shared -> eventLoop.runOnContext(nothing -> tickets.submit(
                            context, ticket -> new Command.SetSecret(ticket, secret, Optional.empty()))));
        });
    }

    /** Reads the role and name, and records them for the audit log. A token with one role implies that role. */
    private static SecretId id(RoutingContext context) {
        var own = Caller.of(context).roles();
        var role = context.queryParam("role").stream()
                .findFirst()
                .map(Role::new)
                .orElse(own.size() == 1 ? own.getFirst() : Role.DEFAULT);
        var id = new SecretId(role, Objects.requireNonNullElse(context.pathParam("*"), ""));
        AuditLog.asked(context, json(role, id.name()));
        return id;
    }

    private static Blob value(JsonObject body) {
        if (body.size() != 1 || !(body.iterator().next().getValue() instanceof String text)) {
            throw new IllegalArgumentException("The request body must have one string, either 'value' or 'base64'.");
        }
        Blob value;
        try {
            value = body.containsKey("value")
                    ? Blob.utf8(text)
                    : Blob.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Field 'base64' is not valid base64.", e);
        }
        if (value.length() == 0 || value.length() > SecretStore.VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "The value must have 1 to %d bytes.".formatted(SecretStore.VALUE_BYTES_MAX));
        }
        return value;
    }

    private static JsonObject json(Role role, String name) {
        return new JsonObject().put("name", name).put("role", role.value());
    }
}
