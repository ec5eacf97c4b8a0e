package io.moorage.master.http;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.Holdings;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.Published;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** What operators decide of roles: quotas, weights and priorities. The rest of a path is the role, slashes included. */
final class RoleRoutes {
    private static final String GUARANTEES = "guarantees";
    private static final String LIMITS = "limits";
    private static final String FORCE = "force";
    private static final String WEIGHT = "weight";
    private static final String PRIORITY = "priority";
    private static final String PREEMPTIBLE = "preemptible";

    private final Vertx vertx;
    private final Visible visible;
    private final PendingTickets tickets;

    RoleRoutes(Vertx vertx, Visible visible, PendingTickets tickets) {
        this.vertx = vertx;
        this.visible = visible;
        this.tickets = tickets;
    }

    void mount(Router router, String root) {
        var quota = root + "/quota";
        router.get(quota).handler(context -> quotas(context, role -> true, all -> all(context, "quotas", all)));
        router.get(quota + "/*").handler(context -> inRole(context, quota, role -> quota(context, role)));
        router.put(quota + "/*").handler(context -> inRole(context, quota, role -> setQuota(context, role)));
        router.delete(quota + "/*")
                .handler(context -> inRole(
                        context,
                        quota,
                        role -> tickets.submit(
                                context, ticket -> new Command.SetQuotas(ticket, Map.of(role, Quota.NONE), false))));
        var weights = root + "/weights";
        router.get(weights).handler(this::weights);
        router.put(weights + "/*").handler(context -> inRole(context, weights, role -> setWeight(context, role)));
        router.delete(weights + "/*")
                .handler(context -> inRole(
                        context,
                        weights,
                        role -> tickets.submit(
                                context, ticket -> new Command.SetWeights(ticket, Map.of(role, DecidedRole.WEIGHT)))));
        var priorities = root + "/priorities";
        router.get(priorities).handler(this::priorities);
        router.put(priorities + "/*")
                .handler(context -> inRole(context, priorities, role -> setPriority(context, role)));
        router.delete(priorities + "/*")
                .handler(context ->
                        inRole(context, priorities, role -> submitPriority(context, role, Optional.empty())));
    }

    static void inRole(RoutingContext context, String prefix, Consumer<Role> action) {
        var rest = context.request().path().substring(prefix.length() + 1);
        // A plus is a plus in a path, and only in a form a space.
        action.accept(new Role(URLDecoder.decode(rest.replace("+", "%2B"), StandardCharsets.UTF_8)));
    }

    private void quota(RoutingContext context, Role role) {
        quotas(
                context,
                role::equals,
                found -> found.stream()
                        .findFirst()
                        .ifPresentOrElse(
                                quota -> Answers.json(context, 200, quota),
                                () -> Answers.refuse(
                                        context,
                                        404,
                                        "Role '%s' has no quota. Set one with PUT, or list the existing quotas."
                                                .formatted(role.value()))));
    }

    /** What roles hold is counted on a worker: it is a look at every task. */
    private void quotas(RoutingContext context, Predicate<Role> wanted, Consumer<List<JsonObject>> answer) {
        var published = visible.to(context);
        if (!published.leads()) {
            Answers.later(context, "This master is not the leader.");
            return;
        }
        vertx.executeBlocking(
                        () -> {
                            var holdings = Holdings.of(published.state());
                            return decided(published).stream()
                                    .filter(role -> !role.quota().equals(Quota.NONE) && wanted.test(role.role()))
                                    .map(role -> json(role, holdings))
                                    .toList();
                        },
                        false)
                .onSuccess(answer::accept)
                .onFailure(context::fail);
    }

    private static List<DecidedRole> decided(Published published) {
        return published.state().decided().roles().values().stream()
                .sorted(Comparator.comparing(DecidedRole::role, Role.BY_TREE))
                .toList();
    }

    private static JsonObject json(DecidedRole role, Holdings holdings) {
        return new JsonObject()
                .put("role", role.role().value())
                .put(GUARANTEES, ExplanationJson.amounts(role.quota().guarantees()))
                .put(LIMITS, ExplanationJson.amounts(role.quota().limits()))
                .put("consumed", json(holdings.within(role.role())))
                .put("offered", json(holdings.offeredWithin(role.role())));
    }

    private static JsonObject json(Resources scalars) {
        var json = new JsonObject();
        scalars.byName().keySet().forEach(name -> json.put(name, scalars.units(name)));
        return json;
    }

    private void all(RoutingContext context, String name, List<JsonObject> all) {
        Answers.json(context, 200, new JsonObject().put(name, new JsonArray(all)));
    }

    private void setQuota(RoutingContext context, Role role) {
        JsonBody.read(vertx, context, Set.of(GUARANTEES, LIMITS, FORCE), body -> {
            var quota = new Quota(amounts(body, GUARANTEES), amounts(body, LIMITS));
            if (quota.equals(Quota.NONE)) {
                throw new IllegalArgumentException(
                        "The request body must contain 'guarantees' or 'limits', such as {\"limits\": {\"cpus\": 8}}. Use DELETE to remove the quota.");
            }
            boolean force = flag(body, FORCE);
            tickets.submit(context, ticket -> new Command.SetQuotas(ticket, Map.of(role, quota), force));
        });
    }

    private static boolean flag(JsonObject body, String name) {
        if (body.getValue(name, false) instanceof Boolean flag) {
            return flag;
        }
        throw new IllegalArgumentException("'%s' must be true or false.".formatted(name));
    }

    private static SortedMap<String, Scalar> amounts(JsonObject body, String field) {
        var amounts = new TreeMap<String, Scalar>();
        if (!(body.getValue(field, new JsonObject()) instanceof JsonObject given)) {
            throw new IllegalArgumentException(
                    "'%s' must be an object that maps resource names to amounts.".formatted(field));
        }
        for (var name : given.fieldNames()) {
            amounts.put(name, Scalar.of(number(given, name)));
        }
        return amounts;
    }

    private static double number(JsonObject from, String name) {
        return Optional.ofNullable(from.getValue(name))
                .filter(Number.class::isInstance)
                .map(value -> ((Number) value).doubleValue())
                .orElseThrow(() -> new IllegalArgumentException("'%s' must be a number.".formatted(name)));
    }

    private void weights(RoutingContext context) {
        decided(
                context,
                "weights",
                role -> role.weight() == DecidedRole.WEIGHT
                        ? Optional.empty()
                        : Optional.of(new JsonObject().put(WEIGHT, role.weight())));
    }

    private void priorities(RoutingContext context) {
        decided(
                context,
                "priorities",
                role -> role.priority()
                        .map(priority -> new JsonObject()
                                .put(PRIORITY, priority.value())
                                .put(PREEMPTIBLE, priority.preemptible())));
    }

    /** Those of which something of that name is decided. */
    private void decided(RoutingContext context, String name, Function<DecidedRole, Optional<JsonObject>> json) {
        var published = visible.to(context);
        if (!published.leads()) {
            Answers.later(context, "This master is not the leader.");
            return;
        }
        all(
                context,
                name,
                decided(published).stream()
                        .flatMap(role -> json.apply(role).stream()
                                .map(own -> new JsonObject()
                                        .put("role", role.role().value())
                                        .mergeIn(own)))
                        .toList());
    }

    private void setPriority(RoutingContext context, Role role) {
        JsonBody.read(vertx, context, Set.of(PRIORITY, PREEMPTIBLE), body -> {
            double value = number(body, PRIORITY);
            if (value != Math.rint(value)) {
                throw new IllegalArgumentException("'priority' must be an integer.");
            }
            var priority = new RolePriority((int) value, flag(body, PREEMPTIBLE));
            submitPriority(context, role, Optional.of(priority));
        });
    }

    private void submitPriority(RoutingContext context, Role role, Optional<RolePriority> priority) {
        tickets.submit(context, ticket -> new Command.SetPriorities(ticket, Map.of(role, priority)));
    }

    private void setWeight(RoutingContext context, Role role) {
        JsonBody.read(vertx, context, Set.of(WEIGHT), body -> {
            double weight = number(body, WEIGHT);
            tickets.submit(context, ticket -> new Command.SetWeights(ticket, Map.of(role, weight)));
        });
    }
}
