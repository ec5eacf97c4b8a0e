package io.moorage.master.http;

import io.moorage.api.Role;
import io.moorage.api.scheduler.Metric;
import io.moorage.engine.state.Sight;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.plugins.PluginListing;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Renders the metrics that plugins publish in Prometheus' text format. */
final class PluginMetricsText {
    private PluginMetricsText() {}

    /** Renders the metrics whose {@code role} label names a role of the tenant, for the plugins that it may read. */
    static String renderForTenant(List<PluginListing> plugins, Authority authority, Caller tenant) {
        var sight = authority.sight(tenant);
        return render(
                plugins.stream()
                        .filter(plugin -> authority.mayUse(tenant, plugin.id(), true))
                        .toList(),
                metric -> hasVisibleRole(metric, sight));
    }

    private static boolean hasVisibleRole(Metric metric, Sight sight) {
        var role = metric.labels().get("role");
        try {
            return role != null && sight.role(new Role(role));
        } catch (IllegalArgumentException notARole) {
            return false;
        }
    }

    static String render(List<PluginListing> plugins) {
        return render(plugins, metric -> true);
    }

    private static String render(List<PluginListing> plugins, Predicate<Metric> shown) {
        var families = new TreeMap<String, StringBuilder>();
        for (var plugin : plugins) {
            var prefix = "moorage_plugin_" + plugin.id().value().replaceAll("\\W", "_") + "_";
            for (var metric : plugin.metrics().stream().filter(shown).toList()) {
                var name = prefix + metric.name();
                var text = families.computeIfAbsent(
                        name,
                        absent -> new StringBuilder("# HELP %s %s\n# TYPE %s %s\n"
                                .formatted(
                                        name,
                                        escape(metric.help()),
                                        name,
                                        metric.type().name().toLowerCase(Locale.ROOT))));
                text.append(name).append('{').append(label("plugin", plugin.id().value()));
                new TreeMap<>(metric.labels())
                        .forEach((key, value) -> text.append(',').append(label(key, value)));
                text.append("} ")
                        .append(String.valueOf(metric.value()).replace("Infinity", "Inf"))
                        .append('\n');
            }
        }
        return String.join("", families.values());
    }

    private static String label(String name, String value) {
        return name + "=\"" + escape(value).replace("\"", "\\\"") + "\"";
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }
}
