package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.codec.ResourceJsonWriter;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.machines.RentedAgents;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.Sight;
import io.moorage.link.volume.NamedVolume;
import io.moorage.master.maintenance.MaintenanceRoutes;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.reclaim.ReclaimStatus;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.master.state.AgentPluginsJson;
import io.moorage.master.state.DiskJson;
import io.moorage.master.state.StateJson;
import io.moorage.protocol.api.AgentApi;
import io.moorage.protocol.api.LossRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The agents, and what operators decide of them. */
public final class AgentRoutes implements Feature {
    private static final Duration DRAIN_DEADLINE = Duration.ofMinutes(5);

    @Override
    public void mount(Routes routes) {
        routes.handle(AgentApi.LIST_AGENTS, AgentRoutes::list);
        routes.command(AgentApi.DRAIN_AGENT, AgentRoutes::drain);
        routes.command(AgentApi.DEACTIVATE_AGENT, (call, ticket) -> new Command.DeactivateAgent(ticket, id(call)));
        routes.command(AgentApi.REACTIVATE_AGENT, (call, ticket) -> new Command.ReactivateAgent(ticket, id(call)));
        routes.command(
                AgentApi.MARK_AGENT_GONE,
                (call, ticket) -> new Command.MarkAgentGone(
                        ticket,
                        id(call),
                        Optional.of(LossRequest.names(call.body().lose())),
                        visibleRoles(call)));
    }

    private static Command drain(Call<AgentApi.DrainRequest, ?> call, Ticket ticket) {
        var request = call.body();
        var config = new DrainConfig(
                request.maxGracePeriodSeconds(), request.markGone().orElse(false));
        var deadline = request.deadlineSeconds().orElse(DRAIN_DEADLINE);
        if (deadline.isNegative()) {
            throw new IllegalArgumentException("'deadlineSeconds' must not be negative.");
        }
        return new Command.DrainAgent(
                ticket, id(call), config, deadline, Optional.of(LossRequest.names(request.lose())), visibleRoles(call));
    }

    /** Returns the roles with volumes that the caller may view, unless that is all of them. */
    private static Optional<Set<Role>> visibleRoles(Call<?, ?> call) {
        var sight = call.sight();
        if (sight.equals(Sight.ALL)) {
            return Optional.empty();
        }
        var decided = call.published().state().decided();
        var persistent = decided.agent(id(call)).stream()
                .flatMap(agent -> agent.converted().persistentVolumes().special().stream())
                .flatMap(volume -> volume.kind().reservation().stream())
                .map(Reservation::role);
        return Optional.of(
                Stream.concat(persistent, decided.volumes().all().stream().map(NamedVolume::role))
                        .distinct()
                        .filter(sight::role)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private static AgentId id(Call<?, ?> call) {
        return new AgentId(call.parameter("agentId"));
    }

    private static void list(Call<?, ?> call) {
        boolean brief = call.query("brief").equals(Optional.of("true"));
        call.context()
                .vertx()
                .executeBlocking(() -> list(call, brief), false)
                .onSuccess(json -> Answers.json(call.context(), 200, json))
                .onFailure(call.context()::fail);
    }

    /** Everybody may see the brief list, which spares a tenant the visit of every task. */
    private static JsonObject list(Call<?, ?> call, boolean brief) {
        var state = brief ? call.published().state() : call.state();
        var agents = new JsonArray();
        state.decided().agents().values().stream()
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .forEach(agent -> {
                    var live = state.live().agent(agent);
                    agents.add(brief ? brief(agent, live) : json(state, agent, live, true));
                });
        boolean renting = RentedAgents.anyPool(call.published().state());
        return new JsonObject().put("agents", agents).put("renting", renting);
    }

    private static JsonObject brief(AdmittedAgent agent, Optional<LiveAgent> live) {
        return new JsonObject()
                .put("id", agent.id().value())
                .put("hostname", agent.hostname())
                .put("standing", agent.standing().name())
                .put("since", agent.since().toString())
                .put("connected", live.filter(known -> known.connected()).isPresent());
    }

    /** Returns an agent as the list shows it. */
    public static JsonObject json(
            ClusterState state, AdmittedAgent agent, Optional<LiveAgent> live, boolean withMaintenance) {
        var json = brief(agent, live)
                .put("tasks", live.map(known -> known.tasks().size()).orElse(0));
        live.map(known -> known.info().resources())
                .filter(has -> !has.special().isEmpty())
                .ifPresent(has -> json.put("resourcesByKind", new JsonArray(ResourceJsonWriter.text(has))));
        live.ifPresent(known ->
                json.put("runtimes", StateJson.runtimes(known.info())).put("plugins", AgentPluginsJson.of(known)));
        live.ifPresent(known -> json.put("customResources", customResources(known)));
        live.ifPresent(known -> json.put(
                "reclaim", new JsonObject(ReclaimStatus.of(known).toJson().toString())));
        live.flatMap(LiveAgent::disk).ifPresent(disk -> json.put("disk", DiskJson.of(disk)));
        agent.deactivatedAt().ifPresent(at -> json.put("deactivatedAt", at.toString()));
        agent.drain()
                .ifPresent(drain -> json.put(
                        "drain",
                        DrainJson.of(
                                drain,
                                live,
                                state.decided().volumes().on(agent.id()).stream()
                                        .filter(volume -> volume.heldBy(agent.id()) && !volume.lost())
                                        .count())));
        live.filter(known -> withMaintenance)
                .flatMap(known -> state.decided().maintenance().windowOf(known.info()))
                .ifPresent(window -> json.put("maintenance", MaintenanceRoutes.json(window)));
        state.whyNotOffered(agent.id()).ifPresent(why -> json.put("whyNotOffered", why));
        return json;
    }

    private static JsonArray customResources(LiveAgent agent) {
        var json = new JsonArray();
        var used = Lending.allocated(agent).flattened().byName();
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
