package io.moorage.master.metrics;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.Sight;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.reclaim.ReclaimStatus;
import io.moorage.master.taskindex.AgentTasks;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.Quantities;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The series of measured use, reclaimed resources, revocable work and evictions. */
final class ReclaimMetrics {
    private ReclaimMetrics() {}

    private record Holder(Role role, boolean revocable) {}

    /** Collects the totals from the whole state, and the series of roles from the part that the caller may see. */
    @SuppressWarnings("ReferenceEquality") // Equals would visit every task.
    static void collect(Scrape scrape, ClusterState state, ClusterState visible, UsageTable usage) {
        var measured = measure(state, usage);
        collectCluster(scrape, state, measured);
        collectRoles(scrape, visible, visible == state ? measured : measure(visible, usage));
    }

    private static void collectCluster(Scrape scrape, ClusterState state, Map<Holder, Quantities> measured) {
        var reclaimed = Resources.NONE;
        var lent = Resources.NONE;
        int reclaiming = 0;
        for (var agent : state.agents()) {
            var status = ReclaimStatus.of(agent);
            reclaiming += status.offReason().isEmpty() ? 1 : 0;
            reclaimed = reclaimed.plus(status.reclaimed());
            lent = lent.plus(Lending.lent(agent));
        }
        scrape.gauge("moorage_agents_reclaiming", "Registered agents on which reclaim is on.", reclaiming);
        add(
                scrape,
                "moorage_cluster_reclaimed",
                "Requests of regular tasks that are predicted to stay unused.",
                Quantities.of(reclaimed));
        add(scrape, "moorage_cluster_revocable", "Resources of revocable tasks and executors.", Quantities.of(lent));
        measured.forEach((holder, used) -> add(
                scrape,
                "moorage_cluster_used",
                "Measured use of tasks.",
                used,
                "revocable",
                String.valueOf(holder.revocable())));
    }

    private static void collectRoles(Scrape scrape, ClusterState state, Map<Holder, Quantities> measured) {
        var byRole = new HashMap<Role, Resources>();
        state.agents().stream()
                .filter(agent -> agent.used().anyRevocable())
                .forEach(agent -> agent.uses()
                        .forEach(use ->
                                byRole.merge(use.role(), Lending.lent(agent, use.resources()), Resources::plus)));
        byRole.forEach((role, lent) -> scrape.resources(
                "moorage_role_revocable",
                "Revocable resources of a role, without its sub-roles.",
                lent,
                "role",
                role.value()));
        measured.forEach((holder, used) -> add(
                scrape,
                "moorage_role_used",
                "Measured use of a role, without its sub-roles.",
                used,
                "role",
                holder.role().value(),
                "revocable",
                String.valueOf(holder.revocable())));
    }

    static void collectEvictions(Scrape scrape, EvictionLog log, Sight sight) {
        scrape.counter(
                "moorage_cluster_evictions_total", "Evictions of revocable tasks under this leader.", log.total());
        log.counts().forEach((source, count) -> {
            if (sight.role(source.role())) {
                scrape.counter(
                        "moorage_role_evictions_total",
                        "Evictions of a role's tasks on one agent under this leader.",
                        count,
                        "role",
                        source.role().value(),
                        "agent_id",
                        source.agentId().value(),
                        "hostname",
                        source.hostname());
            }
        });
    }

    private static Map<Holder, Quantities> measure(ClusterState state, UsageTable usage) {
        var used = new HashMap<Holder, Quantities>();
        state.agents().stream()
                .flatMap(ReclaimMetrics::active)
                .forEach(task -> usage.find(task.key())
                        .ifPresent(sample -> used.merge(
                                new Holder(task.role(), Lending.revocable(task.info())),
                                Quantities.of(sample.usage()),
                                Quantities::plus)));
        return used;
    }

    private static Stream<LiveTask> active(LiveAgent agent) {
        return AgentTasks.of(agent).groups().stream()
                .flatMap(group -> group.tasks().stream())
                .filter(task -> !task.latest().terminal());
    }

    /** Adds CPUs and memory, even if they are zero. */
    private static void add(Scrape scrape, String name, String help, Quantities amounts, String... labels) {
        Map.of(Resources.CPUS, amounts.cpus(), Resources.MEM, amounts.mem())
                .forEach((resource, amount) -> scrape.gauge(
                        name,
                        help,
                        amount,
                        Stream.concat(Stream.of(labels), Stream.of("resource", resource))
                                .toArray(String[]::new)));
    }
}
