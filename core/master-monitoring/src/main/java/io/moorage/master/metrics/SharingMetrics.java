package io.moorage.master.metrics;

import io.moorage.endpoints.metrics.Scrape;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.master.explain.Remedies;
import io.moorage.master.loop.MasterLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.function.BinaryOperator;

/** The series of fair shares, demand, holds and hand-overs. */
final class SharingMetrics {
    private SharingMetrics() {}

    /** Collects what the viewer may see of the leader's unfiltered state. */
    static void collect(Scrape scrape, ClusterState state, MasterLoop loop, Sight sight) {
        var status = loop.sharing();
        var now = Instant.now();
        var remedies = new Remedies(state, status, loop.config(), sight, now);
        var shares = remedies.shares();
        shares.roles().stream().filter(sight::role).forEach(role -> {
            scrape.gauge(
                    "moorage_role_share",
                    "Dominant share of a role with its sub-roles.",
                    shares.used(role),
                    "role",
                    role.value());
            scrape.gauge(
                    "moorage_role_fair_share",
                    "Fair share of a role with its sub-roles.",
                    shares.fair(role),
                    "role",
                    role.value());
        });
        var oldest = new HashMap<String, Duration>();
        remedies.demands().filter(work -> !work.demand().since().isAfter(now)).forEach(work -> {
            var role = work.demand().role().value();
            scrape.gauge(
                    "moorage_role_waiting_tasks",
                    "Waiting tasks of a role, by what the master does for them.",
                    work.demand().count(),
                    "role",
                    role,
                    "remedy",
                    remedies.label(work));
            work.total()
                    .forEach((name, amount) -> scrape.gauge(
                            "moorage_role_demand",
                            "Resources that a role's waiting tasks need.",
                            amount,
                            "role",
                            role,
                            "resource",
                            name));
            oldest.merge(
                    role,
                    Duration.between(work.demand().since(), now),
                    BinaryOperator.maxBy(Comparator.naturalOrder()));
        });
        oldest.forEach((role, wait) -> scrape.gauge(
                "moorage_role_wait_seconds",
                "Longest time for which a waiting workload of a role has started no task.",
                wait.toMillis() / 1e3,
                "role",
                role));
        remedies.holds()
                .forEach(hold -> scrape.resources(
                        "moorage_role_held",
                        "Resources held for a role's waiting tasks.",
                        hold.resources(),
                        "role",
                        hold.role().value()));
        var counts = status.counts();
        scrape.counter("moorage_held_offers_total", "Offers of held resources under this leader.", counts.heldOffers());
        scrape.counter(
                "moorage_backfill_offers_total",
                "Offers of held resources to shorter work under this leader.",
                counts.backfillOffers());
        scrape.counter(
                "moorage_release_requested_tasks_total",
                "Elastic tasks asked to stop under this leader.",
                counts.tasksAskedToRelease());
    }
}
