package io.moorage.master.metrics;

import io.moorage.endpoints.metrics.Scrape;
import io.moorage.master.grid.GridStatus;
import io.moorage.master.grid.MasterGrid;
import io.moorage.master.loop.Lane;
import io.moorage.master.loop.MasterLoop;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The metrics of this master's event loop and grid member. */
public final class LoopMetrics {
    private static final long GRID_MILLIS_MAX = 1_000;

    private LoopMetrics() {}

    /** Collects the metrics. Blocks for up to a second if the grid does not respond. */
    public static void collect(Scrape scrape, MasterLoop loop, MasterGrid grid) {
        addLoop(scrape, loop);
        var status = grid.status()
                .completeOnTimeout(null, GRID_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .join();
        scrape.flag(
                "moorage_grid_running",
                "Whether this master's grid member is running.",
                status != null && status.phase() == GridStatus.Phase.RUNNING);
        if (status != null) {
            addGrid(scrape, status);
        }
    }

    private static void addLoop(Scrape scrape, MasterLoop loop) {
        var statistics = loop.statistics();
        var commits = statistics.commits();
        var lag = statistics.lag();
        scrape.flag(
                "moorage_leads",
                "Whether this master is the leader.",
                loop.published().leads());
        scrape.flag(
                "moorage_standby_current",
                "Whether this master is a standby with a current copy of the state.",
                loop.standby().current().leads());
        scrape.counter("moorage_turns_total", "Turns (batches of state changes) published.", statistics.turns());
        scrape.counter(
                "moorage_preempted_tasks_total",
                "Tasks preempted for a role's guarantee or fair share.",
                statistics.preempted());
        scrape.counter("moorage_commits_total", "Commands committed.", commits.count());
        scrape.summary(
                "moorage_commit_seconds", "Time from registry append to commit.", commits.count(), commits::quantile);
        scrape.summary(
                "moorage_loop_lag_seconds", "Time that messages wait for the main loop.", lag.count(), lag::quantile);
        scrape.gauge("moorage_parked_turns", "Turns waiting to be committed.", statistics.parkedTurns());
        for (var lane : Lane.values()) {
            var name = lane.name().toLowerCase(Locale.ROOT);
            scrape.gauge("moorage_mailbox_depth", "Messages queued for the main loop.", loop.depth(lane), "lane", name);
        }
    }

    private static void addGrid(Scrape scrape, GridStatus status) {
        scrape.gauge("moorage_grid_members", "Grid members, including this master.", status.members());
        scrape.gauge("moorage_grid_lag_turns", "Turns not yet confirmed in the ring buffer.", status.lagTurns());
        scrape.gauge("moorage_grid_lag_seconds", "Age of the oldest unconfirmed turn.", status.lagMillis() / 1e3);
        scrape.counter("moorage_grid_failures_total", "Failed starts and crashes of the grid.", status.failures());
        status.writer().ifPresent(writer -> {
            scrape.gauge("moorage_ring_entries", "Entries in the ring buffer.", writer.entries());
            scrape.gauge("moorage_ring_bytes", "Total size of the ring buffer entries.", writer.bytes());
            scrape.counter("moorage_ring_appended_total", "Entries appended in this term.", writer.appended());
            scrape.gauge("moorage_grid_pages", "State snapshot pages stored in the grid.", writer.pages());
        });
    }
}
