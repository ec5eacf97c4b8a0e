package io.moorage.master.http;

import io.moorage.api.Quota;
import io.moorage.api.TaskState;
import io.moorage.api.allocation.PlanFault;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveFramework;
import io.moorage.master.grid.GridStatus;
import io.moorage.master.grid.MasterGrid;
import io.moorage.master.loop.Lane;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.AllocatorStatus;
import io.moorage.master.plugins.PluginHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The metrics in Prometheus' text format, version 0.0.4. */
final class MetricsText {
    private static final Path PROC_STATUS = Path.of("/proc/self/status");

    private static final long GRID_MILLIS_MAX = 1_000;

    private final StringBuilder text = new StringBuilder();

    private MetricsText() {}

    static String render(
            MasterLoop loop, PluginHost plugins, EventRing events, MasterGrid grid, PendingResponses responses) {
        var metrics = new MetricsText();
        metrics.loop(loop);
        metrics.cluster(loop);
        metrics.quotas(loop);
        plugins.allocator().ifPresent(metrics::allocator);
        metrics.grid(grid);
        metrics.gauge("moorage_event_streams", "Connected event stream clients.", events.followers());
        metrics.gauge("moorage_plugin_requests", "HTTP requests waiting for a plugin response.", responses.count());
        metrics.gauge("moorage_state_bytes", "Stored state of all plugins.", plugins.stateBytes());
        metrics.gauge("moorage_state_limit_bytes", "State size at which growth is rejected.", plugins.stateBytesMax());
        metrics.process();
        return metrics.text + PluginMetricsText.render(plugins.listings());
    }

    private void loop(MasterLoop loop) {
        var statistics = loop.statistics();
        counter(
                "moorage_turns_total",
                "Turns (batches of state changes) published.",
                statistics.turns().get());
        counter(
                "moorage_preempted_tasks_total",
                "Tasks preempted to meet a role's guarantee.",
                statistics.preempted().get());
        counter(
                "moorage_commits_total",
                "Commands committed.",
                statistics.commits().count());
        quantiles(
                "moorage_loop_lag_seconds",
                "Time that messages wait before the main loop handles them.",
                statistics.lag());
        quantiles("moorage_commit_seconds", "Time from registry append to commit.", statistics.commits());
        gauge("moorage_parked_turns", "Turns waiting to be committed.", statistics.parkedTurns());
        head("moorage_mailbox_depth", "gauge", "Messages queued for the main loop.");
        for (var lane : Lane.values()) {
            sample(
                    "moorage_mailbox_depth{lane=\"%s\"}".formatted(lane.name().toLowerCase(Locale.ROOT)),
                    loop.depth(lane));
        }
    }

    private void cluster(MasterLoop loop) {
        var published = loop.published();
        gauge("moorage_leads", "1 if this master is the leader, otherwise 0.", published.leads() ? 1 : 0);
        var live = published.state().live();
        var byState = new EnumMap<TaskState, Integer>(TaskState.class);
        int connected = 0;
        for (var page : live.agentPages().values()) {
            for (var agent : page.agents().values()) {
                connected += agent.connected() ? 1 : 0;
                agent.tasks().values().forEach(task -> byState.merge(task.latest(), 1, Integer::sum));
            }
        }
        gauge("moorage_agents_connected", "Connected agents.", connected);
        gauge(
                "moorage_agents_unknown",
                "Agents whose tasks this leader does not know yet; task metrics are incomplete until this is 0.",
                published.state().unknownAgents().size());
        gauge(
                "moorage_standby_current",
                "1 if this master is a standby with a current copy of the state, otherwise 0.",
                loop.standby().current().leads() ? 1 : 0);
        var admitted = published.state().decided().agents().values();
        gauge(
                "moorage_agents_admitted",
                "Agents in the registry that are not marked gone.",
                admitted.stream().filter(agent -> !agent.gone()).count());
        gauge(
                "moorage_agents_withheld",
                "Agents excluded from offers because they are deactivated, draining or drained.",
                admitted.stream()
                        .filter(agent -> agent.deactivatedAt().isPresent())
                        .count());
        gauge(
                "moorage_frameworks_connected",
                "Frameworks with a connected scheduler.",
                live.frameworks().values().stream()
                        .filter(LiveFramework::connected)
                        .count());
        gauge("moorage_offers", "Outstanding offers.", live.offers().size());
        head("moorage_tasks", "gauge", "Tasks by state.");
        for (var state : TaskState.values()) {
            sample("moorage_tasks{state=\"%s\"}".formatted(state.name()), byState.getOrDefault(state, 0));
        }
    }

    /** Of roles that have a quota, by resource; what they hold is that of the roles below them, too. */
    private void quotas(MasterLoop loop) {
        var state = loop.published().state();
        var roles = state.decided().roles().values().stream()
                .filter(role -> !role.quota().equals(Quota.NONE))
                .toList();
        if (roles.isEmpty()) {
            return;
        }
        var holdings = Holdings.of(state);
        head("moorage_quota_guarantee", "gauge", "Resources guaranteed to a role.");
        roles.forEach(role ->
                role.quota().guarantees().forEach((name, amount) -> quota("guarantee", role, name, amount.units())));
        head("moorage_quota_limit", "gauge", "Maximum resources that a role can use.");
        roles.forEach(
                role -> role.quota().limits().forEach((name, amount) -> quota("limit", role, name, amount.units())));
        head("moorage_quota_consumed", "gauge", "Resources counted against a role's quota.");
        roles.forEach(role -> {
            var held = holdings.within(role.role());
            held.byName().keySet().forEach(name -> quota("consumed", role, name, held.units(name)));
        });
    }

    private void allocator(AllocatorStatus status) {
        counter("moorage_allocator_plans_total", "Allocator plugin plans applied.", status.plans());
        counter("moorage_allocator_offers_total", "Offers created from allocator plugin plans.", status.offers());
        counter(
                "moorage_allocator_cut_total",
                "Offers that were smaller than the allocator plugin planned.",
                status.cut());
        counter(
                "moorage_allocator_failures_total",
                "Fallbacks from the allocator plugin to the built-in allocator.",
                status.failures());
        head("moorage_allocator_dropped_total", "counter", "Planned allocations that did not result in an offer.");
        for (var fault : PlanFault.values()) {
            sample(
                    "moorage_allocator_dropped_total{reason=\"%s\"}"
                            .formatted(fault.name().toLowerCase(Locale.ROOT)),
                    status.dropped().getOrDefault(fault, 0L));
        }
    }

    private void quota(String what, DecidedRole role, String resource, double amount) {
        sample(
                "moorage_quota_%s{role=\"%s\",resource=\"%s\"}"
                        .formatted(what, label(role.role().value()), label(resource)),
                amount);
    }

    /** As the format wants it. */
    private static String label(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private void grid(MasterGrid grid) {
        var status = grid.status()
                .completeOnTimeout(null, GRID_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .join();
        boolean runs = status != null && status.phase() == GridStatus.Phase.RUNNING;
        gauge("moorage_grid_running", "1 if this master's grid member is running, otherwise 0.", runs ? 1 : 0);
        if (status == null) {
            return;
        }
        gauge("moorage_grid_members", "Grid members, including this master.", status.members());
        gauge("moorage_grid_lag_turns", "Published turns not yet confirmed in the ring buffer.", status.lagTurns());
        gauge(
                "moorage_grid_lag_seconds",
                "Age of the oldest turn not yet confirmed in the ring buffer.",
                status.lagMillis() / 1e3);
        counter(
                "moorage_grid_failures_total",
                "Failed starts and unexpected shutdowns of the grid member.",
                status.failures());
        status.writer().ifPresent(writer -> {
            gauge("moorage_ring_entries", "Entries in the ring buffer.", writer.entries());
            gauge("moorage_ring_bytes", "Total size of the ring buffer entries.", writer.bytes());
            counter(
                    "moorage_ring_appended_total",
                    "Entries appended to the ring buffer in this term.",
                    writer.appended());
            gauge("moorage_grid_pages", "State snapshot pages stored in the grid.", writer.pages());
        });
    }

    private void process() {
        var runtime = Runtime.getRuntime();
        gauge("moorage_heap_used_bytes", "Used heap, including garbage.", runtime.totalMemory() - runtime.freeMemory());
        gauge("moorage_heap_max_bytes", "Maximum heap.", runtime.maxMemory());
        var cpu = ProcessHandle.current().info().totalCpuDuration();
        cpu.ifPresent(used -> counter("process_cpu_seconds_total", "CPU time used.", used.toNanos() / 1e9));
        long rss = residentBytes();
        if (rss > 0) {
            gauge("process_resident_memory_bytes", "Resident memory.", rss);
        }
    }

    private static long residentBytes() {
        try (var lines = Files.lines(PROC_STATUS)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .map(line -> line.replaceAll("[^0-9]", ""))
                    .mapToLong(Long::parseLong)
                    .map(kib -> kib * 1024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException | java.io.UncheckedIOException | NumberFormatException e) {
            return 0; // not Linux
        }
    }

    private void quantiles(String name, String meaning, io.moorage.master.loop.Latencies latencies) {
        head(name, "summary", meaning);
        sample(name + "{quantile=\"0.5\"}", latencies.quantile(0.5));
        sample(name + "{quantile=\"0.99\"}", latencies.quantile(0.99));
        sample(name + "_count", latencies.count());
    }

    private void counter(String name, String meaning, double value) {
        head(name, "counter", meaning);
        sample(name, value);
    }

    private void gauge(String name, String meaning, double value) {
        head(name, "gauge", meaning);
        sample(name, value);
    }

    private void head(String name, String type, String meaning) {
        text.append("# HELP ").append(name).append(' ').append(meaning).append('\n');
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    private void sample(String name, double value) {
        text.append(name).append(' ');
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            text.append((long) value);
        } else {
            text.append(value);
        }
        text.append('\n');
    }
}
