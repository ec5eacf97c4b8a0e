package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.SchedulerEvent.AgentsChanged;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sends the set of agents to the frameworks that opted in. It follows changes, so only a subscription visits all agents. */
final class AgentSetEvents {
    private final Set<AgentId> touched = new LinkedHashSet<>();
    private final Set<FrameworkId> subscribed = new HashSet<>();
    private boolean protectionChanged;

    void follow(ClusterState before, Change change) {
        switch (change) {
            case LiveChange.FrameworkConnected c -> subscribed.add(c.frameworkId());
            case LiveChange.FrameworkUpdated c -> {
                if (before.live()
                        .framework(c.frameworkId())
                        .filter(known -> ClusterAgent.requestedBy(known.info()))
                        .isEmpty()) {
                    subscribed.add(c.frameworkId());
                }
            }
            case LiveChange.AgentConnected c -> touched.add(c.agentId());
            case LiveChange.AgentDisconnected c -> touched.add(c.agentId());
            case LiveChange.AgentRemoved c -> touched.add(c.agentId());
            case LiveChange.RecoverySettled c -> touched.add(c.agentId());
            case DurableChange.AgentDeactivated c -> touched.add(c.agentId());
            case DurableChange.AgentDrainStarted c -> touched.add(c.agentId());
            case DurableChange.AgentDrained c -> touched.add(c.agentId());
            case DurableChange.AgentReactivated c -> touched.add(c.agentId());
            case DurableChange.RulesChanged c ->
                protectionChanged |= !protection(c.rules())
                        .equals(protection(before.decided().rules()));
            default -> {}
        }
    }

    private static Optional<Boolean> protection(ClusterRules rules) {
        return rules.launchPolicy().map(policy -> policy.serviceProtection().isPresent());
    }

    /** Returns the events for the changes since the last call. */
    Result.Outcome settle(View view) {
        if (protectionChanged) {
            protectionChanged = false;
            view.agents().stream()
                    .filter(agent -> !agent.info().filtersPorts())
                    .forEach(agent -> touched.add(agent.id()));
        }
        if (touched.isEmpty() && subscribed.isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        view.connectedFrameworks().forEach(framework -> {
            boolean all = subscribed.contains(framework.id());
            if (ClusterAgent.requestedBy(framework.info()) && (all || !touched.isEmpty())) {
                var ids = all ? view.agents().stream().map(LiveAgent::id).toList() : List.copyOf(touched);
                events(view, ids).forEach(event -> Outbox.send(draft, framework, event));
            }
        });
        touched.clear();
        subscribed.clear();
        return draft.build();
    }

    /** Returns at least one event, so that a scheduler also learns that there are no agents. */
    private static List<AgentsChanged> events(View view, List<AgentId> ids) {
        var events = new ArrayList<AgentsChanged>();
        for (int from = 0; from == 0 || from < ids.size(); from += AgentsChanged.AGENTS_MAX) {
            int to = Math.min(ids.size(), from + AgentsChanged.AGENTS_MAX);
            var present = new ArrayList<ClusterAgent>();
            var removed = new ArrayList<AgentId>();
            for (var id : ids.subList(from, to)) {
                view.agent(id).ifPresentOrElse(agent -> present.add(describe(view, agent)), () -> removed.add(id));
            }
            events.add(new AgentsChanged(
                    present, removed, to == ids.size() && view.live().awaited().isEmpty()));
        }
        return events;
    }

    private static ClusterAgent describe(View view, LiveAgent agent) {
        var info = agent.info();
        var state = state(view.decided().agent(agent.id()).orElseThrow(), agent);
        var missing = new ArrayList<>(info.missingRuntimes());
        if (!info.filtersPorts()) {
            missing.add(RuntimeStatus.PORT_FILTER);
            if (!info.ip().equals("127.0.0.1")) {
                missing.add(RuntimeStatus.CLOSED_PORTS);
            }
            if (view.launchPolicy().serviceProtection().isPresent()) {
                missing.add(RuntimeStatus.FIREWALL);
            }
        }
        return new ClusterAgent(
                agent.id(), info.hostname(), info.attributes(), info.domain(), missing, state, info.pluginRuntimes());
    }

    private static ClusterAgent.State state(AdmittedAgent admitted, LiveAgent agent) {
        if (admitted.drain().isPresent()) {
            return admitted.draining() ? ClusterAgent.State.DRAINING : ClusterAgent.State.DRAINED;
        }
        if (admitted.deactivatedAt().isPresent()) {
            return ClusterAgent.State.DEACTIVATED;
        }
        return agent.connected() ? ClusterAgent.State.ACTIVE : ClusterAgent.State.DISCONNECTED;
    }
}
