package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.SchedulerEvent.AgentsChanged;
import io.moorage.service.engine.launch.RegionDecider;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.AttributeConstraint;
import io.moorage.workload.offer.PlacementNeeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The planning of apps with {@code everyAgent}. Such an app is planned like one with an instance for each active matching
 * agent. Instances on inactive agents are left alone, because they could not be replaced.
 *
 * <p>After a failover, updates wait until every agent has reregistered or is marked unreachable.
 */
final class EveryAgentApps {
    private static final int NAMED_AGENTS_MAX = 3;

    private final ServiceState state;
    private final MatchingAgents agents;
    /** The agents that each such app lacked an instance on when it was last planned. */
    private final Map<AppId, Set<AgentId>> planned = new HashMap<>();

    EveryAgentApps(ServiceState state, RegionDecider region) {
        this.state = state;
        agents = new MatchingAgents(region);
    }

    MatchingAgents agents() {
        return agents;
    }

    void update(AgentsChanged event) {
        agents.update(event);
        planned.keySet().forEach(state::touch);
    }

    /** Returns the number of instances that an app of any kind should have. */
    int desired(App app) {
        var definition = app.definition();
        if (!definition.everyAgent()) {
            return new Sleep(state).of(app).isPresent()
                    ? 0
                    : definition.instances() - new FinishedInstances(state).count(app);
        }
        long kept = state.instances(app.id()).stream()
                .filter(one -> one.works() && !agents.active(one.agentId(), definition))
                .count();
        return (int) (agents.active(definition).count() + kept);
    }

    /** Returns the active matching agents without an instance. A stopping instance keeps its place until it is gone. */
    List<ClusterAgent> vacant(AppDefinition app) {
        var occupied = state.instances(app.id()).stream().map(Instance::agentId).collect(Collectors.toSet());
        return agents.active(app)
                .filter(agent -> !occupied.contains(agent.id()))
                .toList();
    }

    boolean vacant(AppDefinition app, AgentId agent) {
        return agents.active(agent, app)
                && state.tracker().on(agent).stream()
                        .noneMatch(one -> one.appId().equals(app.id()));
    }

    /** Notes that an app was planned. Returns whether it needs another agent, whose offers may have been declined. */
    boolean needsNewAgent(AppId id) {
        var app = state.launchVersion(id).map(App::definition).filter(AppDefinition::everyAgent);
        if (app.isEmpty()) {
            planned.remove(id);
            return false;
        }
        var now = vacant(app.get()).stream().map(ClusterAgent::id).collect(Collectors.toSet());
        var before = planned.put(id, now);
        return before != null && !before.containsAll(now);
    }

    AppPlanner planner(App app, Instant observedSince, Instant now) {
        var definition = app.definition();
        var instances = state.instances(app.id()).stream()
                .filter(one -> agents.active(one.agentId(), definition))
                .toList();
        var sized = app.withInstances((int) agents.active(definition).count());
        return new AppPlanner(sized, instances, one -> false, one -> false, 0, observedSince, now)
                .adjusted(plan -> adjust(app, plan));
    }

    /** Launches on every vacant agent. Nothing is replaced until all agents, and so the capacity, are known. */
    private Plan adjust(App app, Plan plan) {
        var stop = new ArrayList<>(agents.complete() ? plan.stop() : List.<Instance>of());
        boolean waits = state.deploymentOf(app.id())
                .filter(deployment -> deployment.step(app.id()).stage() > deployment.stage())
                .isPresent();
        if (!waits && plan.earlier().isEmpty()) {
            state.instances(app.id()).stream()
                    .filter(one -> !one.stopping() && agents.excludes(one.agentId(), app.definition()))
                    .forEach(stop::add);
        }
        int missing = waits && plan.earlier().isEmpty()
                ? 0
                : vacant(plan.earlier().orElse(app).definition()).size() - state.quarantinedInstances(app.id());
        return new Plan(
                stop,
                Math.max(0, missing),
                plan.earlier(),
                plan.available(),
                plan.goal(),
                plan.complete() && agents.complete() && stop.isEmpty(),
                plan.reviewAt());
    }

    /** Returns the needs of an app of any kind. Naming a vacant host keeps the master from blaming another agent. */
    PlacementNeeds needs(AppDefinition app) {
        var needs = app.spec().placementNeeds();
        if (!app.everyAgent()) {
            return needs;
        }
        var host = vacant(app).stream()
                .limit(1)
                .map(agent -> new AttributeConstraint(
                        AgentOffer.HOSTNAME, AttributeConstraint.Operator.IS, agent.hostname()));
        return new PlacementNeeds(
                Stream.concat(needs.constraints().stream(), host).toList(), List.of(), needs.together());
    }

    /** Names the agents that lack an instance, because a full agent makes no offer that could be explained. */
    Optional<String> explain(AppDefinition app) {
        if (!app.everyAgent()) {
            return Optional.empty();
        }
        var vacant = vacant(app);
        if (vacant.isEmpty()) {
            if (!agents.complete()) {
                return Optional.of("Updates wait until the master knows the state of every agent.");
            }
            return agents.active(app).findAny().isEmpty()
                    ? Optional.of("No active agent meets the constraints and has the runtime.")
                    : Optional.empty();
        }
        var names = vacant.stream()
                .limit(NAMED_AGENTS_MAX)
                .map(agent -> AgentLabel.of(agent.id(), agent.hostname()))
                .collect(Collectors.joining(", "));
        int more = vacant.size() - NAMED_AGENTS_MAX;
        return Optional.of("Waiting for free resources on %s %s%s."
                .formatted(
                        vacant.size() == 1 ? "agent" : "agents",
                        names,
                        more > 0 ? " and %d more".formatted(more) : ""));
    }
}
