package io.moorage.master.metrics;

import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.allocation.PlanFault;
import io.moorage.api.scheduler.Metric;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.engine.state.Sight;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.allocator.AllocatorStatus;
import io.moorage.master.plugins.status.PluginState;
import java.io.File;
import java.util.Locale;
import java.util.stream.Stream;

/** The state of the master's plugins, and the metrics that they publish. */
public final class PluginMetrics {
    private PluginMetrics() {}

    public static void collect(Scrape scrape, PluginHost plugins) {
        scrape.gauge("moorage_state_bytes", "Stored state of all plugins.", plugins.stateBytes());
        scrape.gauge("moorage_state_limit_bytes", "State size at which growth is rejected.", plugins.stateBytesMax());
        for (var plugin : plugins.list()) {
            String[] labels = {"plugin", plugin.id().isEmpty() ? new File(plugin.source()).getName() : plugin.id()};
            boolean failed = plugin.state() == PluginState.FAILED || plugin.state() == PluginState.UNRESPONSIVE;
            scrape.flag("moorage_plugin_failed", "Whether the plugin has failed or is unresponsive.", failed, labels);
            scrape.counter("moorage_plugin_errors_total", "Callbacks that threw.", plugin.errors(), labels);
            scrape.gauge("moorage_plugin_mailbox", "Events queued for the plugin.", plugin.mailbox(), labels);
        }
        plugins.allocator().ifPresent(status -> addAllocator(scrape, status));
        plugins.listings().forEach(plugin -> plugin.metrics().forEach(metric -> add(scrape, plugin.id(), metric)));
    }

    /** Collects the metrics whose {@code role} label names a role of the tenant, from the plugins that it may read. */
    public static void collectForTenant(Scrape scrape, PluginHost plugins, Authority authority, Caller tenant) {
        var sight = authority.sight(tenant);
        for (var plugin : plugins.listings()) {
            if (authority.mayUse(tenant, plugin.id(), true)) {
                plugin.metrics().stream()
                        .filter(metric -> hasVisibleRole(metric, sight))
                        .forEach(metric -> add(scrape, plugin.id(), metric));
            }
        }
    }

    private static boolean hasVisibleRole(Metric metric, Sight sight) {
        var role = metric.labels().get("role");
        try {
            return role != null && sight.role(new Role(role));
        } catch (IllegalArgumentException notARole) {
            return false;
        }
    }

    private static void add(Scrape scrape, PluginId plugin, Metric metric) {
        var name = "moorage_plugin_" + plugin.value().replaceAll("\\W", "_") + "_" + metric.name();
        var own = metric.labels().entrySet().stream().flatMap(label -> Stream.of(label.getKey(), label.getValue()));
        var labels = Stream.concat(Stream.of("plugin", plugin.value()), own).toArray(String[]::new);
        switch (metric.type()) {
            case COUNTER -> scrape.counter(name, metric.help(), metric.value(), labels);
            case GAUGE -> scrape.gauge(name, metric.help(), metric.value(), labels);
            case HISTOGRAM ->
                scrape.histogram(
                        name, metric.help(), metric.value(), metric.histogram().orElseThrow(), labels);
        }
    }

    private static void addAllocator(Scrape scrape, AllocatorStatus status) {
        scrape.counter("moorage_allocator_plans_total", "Allocator plugin plans applied.", status.plans());
        scrape.counter("moorage_allocator_offers_total", "Offers created from those plans.", status.offers());
        scrape.counter("moorage_allocator_cut_total", "Offers that were smaller than planned.", status.cut());
        scrape.counter("moorage_allocator_failures_total", "Fallbacks to the built-in allocator.", status.failures());
        for (var fault : PlanFault.values()) {
            scrape.counter(
                    "moorage_allocator_dropped_total",
                    "Planned allocations that did not result in an offer.",
                    status.dropped().getOrDefault(fault, 0L),
                    "reason",
                    fault.name().toLowerCase(Locale.ROOT));
        }
    }
}
