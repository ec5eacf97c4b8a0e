package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.SchedulerEvent.AgentsChanged;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.service.engine.launch.RegionDecider;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.TaskSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The cluster's agents, and which of them match a definition. It is not stored: the master sends it to each scheduler. */
final class MatchingAgents {
    /** The verdicts that are kept for each agent, because constraints may have regular expressions. */
    private static final int VERDICTS_MAX = 64;

    private final RegionDecider region;
    private final Map<AgentId, Known> agents = new LinkedHashMap<>();
    private boolean complete;

    private record Known(ClusterAgent agent, Map<List<Constraint>, Boolean> verdicts) {}

    MatchingAgents(RegionDecider region) {
        this.region = region;
    }

    void update(AgentsChanged event) {
        event.agents().forEach(agent -> agents.put(agent.id(), new Known(agent, new HashMap<>())));
        event.removed().forEach(agents::remove);
        complete = event.complete();
    }

    /** Returns whether every agent is known. */
    boolean complete() {
        return complete;
    }

    /** Returns the matching agents that can start an instance. */
    Stream<ClusterAgent> active(AppDefinition app) {
        return agents.values().stream().filter(known -> active(known, app)).map(Known::agent);
    }

    boolean active(AgentId id, AppDefinition app) {
        var known = agents.get(id);
        return known != null && active(known, app);
    }

    /** Returns whether the agent is known and does not match. */
    boolean excludes(AgentId id, AppDefinition app) {
        var known = agents.get(id);
        return known != null && !matches(known, app.spec());
    }

    private boolean active(Known known, AppDefinition app) {
        return known.agent.state() == ClusterAgent.State.ACTIVE
                && known.agent.hasRuntimes(app.spec().runtimes())
                && !(ServiceProtection.covers(app.roles().role())
                        && known.agent.missingRuntimes().contains(RuntimeStatus.FIREWALL))
                && matches(known, app.spec());
    }

    private boolean matches(Known known, TaskSpec spec) {
        if (!spec.machines().interruptible() && MachineAttributes.interruptible(known.agent.attributes())) {
            return false;
        }
        if (known.verdicts.size() > VERDICTS_MAX) {
            known.verdicts.clear();
        }
        return known.verdicts.computeIfAbsent(
                spec.constraints(),
                constraints -> region.allows(spec, known.agent.domain())
                        && constraints.stream().allMatch(constraint -> constraint.holdsFor(known.agent)));
    }
}
