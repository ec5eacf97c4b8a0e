package io.moorage.master.http;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.DrainConfig;
import io.moorage.api.Resource;
import io.moorage.api.ResourceOperation;
import io.moorage.api.ResourceOperation.Create;
import io.moorage.api.ResourceOperation.Destroy;
import io.moorage.api.ResourceOperation.Grow;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.ResourceOperation.Shrink;
import io.moorage.api.ResourceOperation.Unreserve;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.codec.ResourceJsonReader;
import io.moorage.codec.ResourceJsonWriter;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.Sight;
import io.moorage.engine.state.SightApplier;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Visible;
import io.moorage.master.lists.AgentRow;
import io.moorage.master.lists.Viewer;
import io.moorage.wire.scheduler.OperationAccess;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The agents, and what operators decide of them. */
final class AgentRoutes {
    private static final String RESOURCES = "resources";
    private static final String VOLUMES = "volumes";
    private static final String VOLUME = "volume";
    private static final Duration DRAIN_DEADLINE = Duration.ofMinutes(5);

    private final Vertx vertx;
    private final Visible visible;
    private final PendingTickets tickets;

    AgentRoutes(Vertx vertx, Visible visible, PendingTickets tickets) {
        this.vertx = vertx;
        this.visible = visible;
        this.tickets = tickets;
    }

    void mount(Router router, String root) {
        var agents = root + "/agents";
        router.get(agents).handler(this::list);
        router.get(agents + "/:id").handler(this::one);
        post(router, agents, "deactivate", Command.DeactivateAgent::new);
        post(router, agents, "reactivate", Command.ReactivateAgent::new);
        post(router, agents, "gone", Command.MarkAgentGone::new);
        router.post(agents + "/:id/drain").handler(this::drain);
        convert(router, agents, "reserve", RESOURCES, Reserve::new);
        convert(router, agents, "unreserve", RESOURCES, Unreserve::new);
        convert(router, agents, "volumes/create", VOLUMES, Create::new);
        convert(router, agents, "volumes/destroy", VOLUMES, Destroy::new);
        resize(router, agents, "grow", "addition", Grow::new);
        resize(router, agents, "shrink", "subtraction", Shrink::new);
    }

    /** An order that needs no more words. */
    private void post(Router router, String agents, String verb, BiFunction<Ticket, AgentId, Command> command) {
        router.post(agents + "/:id/" + verb)
                .handler(context -> JsonBody.read(
                        vertx,
                        context,
                        Set.of(),
                        nothing -> tickets.submit(context, ticket -> command.apply(ticket, id(context)))));
    }

    private void drain(RoutingContext context) {
        JsonBody.read(
                vertx, context, Set.of(DrainJson.MAX_GRACE_PERIOD, DrainJson.MARK_GONE, DrainJson.DEADLINE), body -> {
                    if (!(body.getValue(DrainJson.MARK_GONE, false) instanceof Boolean markGone)) {
                        throw new IllegalArgumentException(
                                "'%s' must be true or false.".formatted(DrainJson.MARK_GONE));
                    }
                    var config = new DrainConfig(seconds(body, DrainJson.MAX_GRACE_PERIOD), markGone);
                    var deadline = seconds(body, DrainJson.DEADLINE).orElse(DRAIN_DEADLINE);
                    if (deadline.isNegative()) {
                        throw new IllegalArgumentException("'%s' must not be negative.".formatted(DrainJson.DEADLINE));
                    }
                    tickets.submit(context, ticket -> new Command.DrainAgent(ticket, id(context), config, deadline));
                });
    }

    private static Optional<Duration> seconds(JsonObject body, String field) {
        var given = body.getValue(field);
        if (given == null) {
            return Optional.empty();
        }
        if (given instanceof Number seconds && Math.abs(seconds.doubleValue()) <= Integer.MAX_VALUE) {
            return Optional.of(Duration.ofMillis(Math.round(seconds.doubleValue() * 1000)));
        }
        throw new IllegalArgumentException("'%s' must be a number of seconds.".formatted(field));
    }

    private void convert(
            Router router,
            String agents,
            String operation,
            String field,
            Function<Resources, ResourceOperation> change) {
        router.post(agents + "/:id/" + operation)
                .handler(context -> JsonBody.read(vertx, context, Set.of(field), body -> {
                    if (!(body.getValue(field) instanceof JsonArray array)) {
                        throw new IllegalArgumentException(
                                "'%s' must be a list of resources in Mesos JSON format.".formatted(field));
                    }
                    var permissions = visible.authority().permissions(Caller.of(context));
                    var named = OperationAccess.by(
                            permissions.principal(), change.apply(ResourceJsonReader.read(array.encode())));
                    OperationAccess.wrongPrincipal(named, permissions).ifPresent(wrong -> {
                        throw new IllegalArgumentException(wrong + ".");
                    });
                    tickets.submit(context, ticket -> new Command.ConvertResources(ticket, id(context), named));
                }));
    }

    /** @param amount the field that says by how many MiB */
    private void resize(
            Router router,
            String agents,
            String operation,
            String amount,
            BiFunction<Resource, Scalar, ResourceOperation> change) {
        router.post(agents + "/:id/volumes/" + operation)
                .handler(context -> JsonBody.read(vertx, context, Set.of(VOLUME, amount), body -> {
                    if (!(body.getValue(VOLUME) instanceof JsonObject volume)) {
                        throw new IllegalArgumentException(
                                "'%s' must be a disk resource with a volume, in Mesos JSON format.".formatted(VOLUME));
                    }
                    if (!(body.getValue(amount) instanceof Number mib) || !(mib.doubleValue() > 0)) {
                        throw new IllegalArgumentException("'%s' must be a positive number of MiB.".formatted(amount));
                    }
                    var named = change.apply(only(volume), Scalar.of(mib.doubleValue()));
                    tickets.submit(context, ticket -> new Command.ConvertResources(ticket, id(context), named));
                }));
    }

    private static Resource only(JsonObject volume) {
        return ResourceJsonReader.read(new JsonArray().add(volume).encode()).special().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'%s' has no volume.".formatted(VOLUME)));
    }

    private static AgentId id(RoutingContext context) {
        return new AgentId(context.pathParam("id"));
    }

    private void list(RoutingContext context) {
        if (!visible.to(context).leads()) {
            Answers.later(context, "This master is not the leader.");
            return;
        }
        var state = visible.to(context).state();
        var agents = new JsonArray();
        state.decided().agents().values().stream()
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .forEach(agent -> agents.add(json(state, agent, state.live().agent(agent), true)));
        Answers.json(context, 200, new JsonObject().put("agents", agents));
    }

    private void one(RoutingContext context) {
        var published = visible.unfiltered(context);
        if (!published.leads()) {
            Answers.later(context, "This master is not the leader.");
            return;
        }
        var state = published.state();
        state.decided()
                .agent(id(context))
                .ifPresentOrElse(
                        agent -> Answers.json(context, 200, details(state, agent, visible.sight(context))),
                        () -> Answers.refuse(
                                context,
                                404,
                                "Agent '%s' not found. Run 'moor agents' to list agents."
                                        .formatted(id(context).value())));
    }

    /** Filters only this agent, because filtering the whole state for a tenant visits every task. */
    private static JsonObject details(ClusterState state, AdmittedAgent agent, Sight sight) {
        var live = state.live().agent(agent).map(known -> SightApplier.apply(state, known, sight));
        var row = new AgentRow(new Viewer(state, sight), agent);
        return json(state, agent, live, sight.maintenance())
                .mergeIn(new JsonObject(row.toJson().toString()))
                .put("executors", live.map(StateJson::executors).orElseGet(JsonArray::new))
                .put("tasksWithVolumes", live.map(DrainJson::tasksWithVolumes).orElseGet(JsonArray::new));
    }

    private static JsonObject json(
            ClusterState state, AdmittedAgent agent, Optional<LiveAgent> live, boolean withMaintenance) {
        var json = new JsonObject()
                .put("id", agent.id().value())
                .put("hostname", agent.hostname())
                .put("standing", agent.standing().name())
                .put("since", agent.since().toString())
                .put("connected", live.filter(known -> known.connected()).isPresent())
                .put("tasks", live.map(known -> known.tasks().size()).orElse(0));
        live.map(known -> known.info().resources())
                .filter(has -> !has.special().isEmpty())
                .ifPresent(has -> json.put("resourcesByKind", new JsonArray(ResourceJsonWriter.text(has))));
        live.ifPresent(
                known -> json.put("runtimes", runtimes(known.info())).put("plugins", AgentPluginsJson.of(known)));
        live.ifPresent(known -> json.put("customResources", customResources(known)));
        agent.deactivatedAt().ifPresent(at -> json.put("deactivatedAt", at.toString()));
        agent.drain().ifPresent(drain -> json.put("drain", DrainJson.of(drain, live)));
        live.filter(known -> withMaintenance)
                .flatMap(known -> state.decided().maintenance().windowOf(known.info()))
                .ifPresent(window -> json.put("maintenance", MaintenanceRoutes.json(window)));
        state.whyNotOffered(agent.id()).ifPresent(why -> json.put("whyNotOffered", why));
        return json;
    }

    static JsonArray runtimes(AgentInfo agent) {
        var json = new JsonArray();
        for (var runtime : agent.runtimes()) {
            json.add(new JsonObject()
                    .put("name", runtime.name())
                    .put("available", runtime.available())
                    .put("warning", runtime.warning()));
        }
        return json;
    }

    private static JsonArray customResources(LiveAgent agent) {
        var json = new JsonArray();
        var used = agent.used().flattened().byName();
        agent.info().resources().flattened().byName().forEach((name, total) -> {
            if (!Resources.BUILT_IN.contains(name)) {
                json.add(new JsonObject()
                        .put("name", name)
                        .put("total", count(total))
                        .put("used", count(used.getOrDefault(name, new Value.Scalar(0)))));
            }
        });
        return json;
    }

    private static double count(Value value) {
        return switch (value) {
            case Value.Scalar scalar -> scalar.units();
            case Value.Ranges ranges -> (double) ranges.count();
            case Value.Items items -> items.items().size();
            case Value.Text text -> 0;
        };
    }
}
