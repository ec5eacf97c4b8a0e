package io.moorage.master.metrics;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.VolumeDisk;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.Tally;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.reclaim.LentHoldings;
import io.moorage.master.taskindex.AgentTasks;
import java.util.HashMap;
import java.util.Locale;
import java.util.stream.Stream;

/** The series of each framework and role. */
public final class AllocationMetrics {
    private AllocationMetrics() {}

    /** Collects from the part of the state that the caller may see. */
    public static void collect(Scrape scrape, ClusterState state, ClusterHistory clusterHistory) {
        var lent = new LentHoldings(state);
        for (var framework : state.decided().frameworks().values()) {
            if (framework.tornDownAt().isEmpty()) {
                String[] labels = {
                    "framework",
                    framework.info().name(),
                    "framework_id",
                    framework.id().value()
                };
                addGauges(scrape, state, lent, framework.id(), labels);
                addCounters(scrape, clusterHistory.framework(framework.id()).tally(), labels);
            }
        }
        var byRole = new HashMap<Role, Resources>(VolumeDisk.byRole(state));
        for (var agent : state.agents()) {
            AgentTasks.uses(agent)
                    .forEach(use -> byRole.merge(
                            use.role(),
                            Lending.allocated(agent, use.resources()).scalars(),
                            Resources::plus));
        }
        byRole.forEach((role, used) -> scrape.resources(
                "moorage_role_allocated", "Resources of a role, without its sub-roles.", used, "role", role.value()));
    }

    private static void addGauges(
            Scrape scrape, ClusterState state, LentHoldings lent, FrameworkId id, String[] labels) {
        var live = state.live().framework(id);
        boolean connected = live.filter(LiveFramework::connected).isPresent();
        scrape.flag("moorage_framework_connected", "Whether the scheduler is connected.", connected, labels);
        int tasks = live.map(framework -> framework.tasks().size()).orElse(0);
        scrape.gauge("moorage_framework_tasks", "Tasks that are active or await an acknowledgement.", tasks, labels);
        int offers = state.live().offers().of(id).size();
        scrape.gauge("moorage_framework_offers", "Outstanding offers.", offers, labels);
        var used = live.map(lent::allocated).orElse(Resources.NONE);
        scrape.resources("moorage_framework_allocated", "Resources of tasks and executors.", used, labels);
    }

    private static void addCounters(Scrape scrape, Tally tally, String[] labels) {
        scrape.counter("moorage_framework_offers_sent_total", "Offers sent.", tally.of("offers/sent"), labels);
        for (var state : TaskState.values()) {
            if (state.terminal()) {
                scrape.counter(
                        "moorage_framework_tasks_ended_total",
                        "Tasks that reached a terminal state under this leader.",
                        tally.of("tasks/terminal/" + state.name().toLowerCase(Locale.ROOT)),
                        Stream.concat(Stream.of(labels), Stream.of("state", state.name()))
                                .toArray(String[]::new));
            }
        }
    }
}
