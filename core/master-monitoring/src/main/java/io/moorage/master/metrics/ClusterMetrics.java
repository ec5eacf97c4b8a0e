package io.moorage.master.metrics;

import io.moorage.api.Quota;
import io.moorage.api.TaskState;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.VolumeDisk;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.taskindex.AgentTasks;
import java.util.Optional;

/** The metrics of agents, tasks and quotas. A standby publishes an empty state, so sums over all masters are correct. */
public final class ClusterMetrics {
    private ClusterMetrics() {}

    public static void collect(Scrape scrape, ClusterState state) {
        addAgentCounts(scrape, state);
        state.decided().agents().values().stream()
                .filter(agent -> !agent.leftByOrder())
                .forEach(agent -> addAgent(scrape, agent, state.live().agent(agent)));
        addTasks(scrape, state);
        addQuotas(scrape, state);
        scrape.gauge(
                "moorage_offers", "Outstanding offers.", state.live().offers().size());
        scrape.gauge(
                "moorage_frameworks_connected",
                "Frameworks with a connected scheduler.",
                state.live().frameworks().values().stream()
                        .filter(LiveFramework::connected)
                        .count());
        for (var agent : state.agents()) {
            scrape.resources(
                    "moorage_cluster_capacity",
                    "Resources of registered agents.",
                    agent.info().resources());
            scrape.resources(
                    "moorage_cluster_allocated",
                    "Resources of tasks, executors and named volumes.",
                    Lending.allocated(agent));
        }
    }

    private static void addAgentCounts(Scrape scrape, ClusterState state) {
        var admitted = state.decided().agents().values();
        scrape.gauge(
                "moorage_agents_connected",
                "Connected agents.",
                state.agents().stream().filter(LiveAgent::connected).count());
        scrape.gauge(
                "moorage_agents_unknown",
                "Agents whose tasks this leader does not know yet; task metrics are incomplete until this is 0.",
                state.unknownAgents().size());
        scrape.gauge(
                "moorage_agents_admitted",
                "Agents in the registry that are not marked gone.",
                admitted.stream().filter(agent -> !agent.gone()).count());
        scrape.gauge(
                "moorage_agents_withheld",
                "Agents excluded from offers because they are deactivated, draining or drained.",
                admitted.stream()
                        .filter(agent -> agent.deactivatedAt().isPresent())
                        .count());
    }

    private static void addAgent(Scrape scrape, AdmittedAgent agent, Optional<LiveAgent> live) {
        String[] labels = {"agent_id", agent.id().value(), "hostname", agent.hostname()};
        boolean connected = live.filter(LiveAgent::connected).isPresent();
        scrape.flag("moorage_agent_connected", "Whether the agent is connected to the leader.", connected, labels);
        long failed = live.stream()
                .flatMap(known -> known.info().plugins().stream())
                .filter(plugin -> !plugin.loaded() || !plugin.reason().isEmpty())
                .count();
        scrape.gauge("moorage_agent_plugins_failed", "Failed or unhealthy plugins of the agent.", failed, labels);
    }

    private static void addTasks(Scrape scrape, ClusterState state) {
        var agents = state.agents().stream().map(AgentTasks::of).toList();
        for (var each : TaskState.values()) {
            int count = agents.stream().mapToInt(tasks -> tasks.count(each)).sum();
            scrape.gauge("moorage_tasks", "Tasks by state.", count, "state", each.name());
        }
    }

    private static void addQuotas(Scrape scrape, ClusterState state) {
        var roles = state.decided().roles().values().stream()
                .filter(role -> !role.quota().equals(Quota.NONE))
                .toList();
        if (roles.isEmpty()) {
            return;
        }
        var holdings = Holdings.of(state, AgentTasks::uses);
        for (var role : roles) {
            var name = role.role().value();
            role.quota()
                    .guarantees()
                    .forEach((resource, amount) -> scrape.gauge(
                            "moorage_quota_guarantee",
                            "Resources guaranteed to a role.",
                            amount.units(),
                            "role",
                            name,
                            "resource",
                            resource));
            role.quota()
                    .limits()
                    .forEach((resource, amount) -> scrape.gauge(
                            "moorage_quota_limit",
                            "Maximum resources of a role.",
                            amount.units(),
                            "role",
                            name,
                            "resource",
                            resource));
            scrape.resources(
                    "moorage_quota_consumed",
                    "Resources counted against a role's quota.",
                    holdings.within(role.role()).plus(VolumeDisk.within(state, role.role())),
                    "role",
                    name);
        }
    }
}
