package io.moorage.master.http;

import io.moorage.master.plugins.PluginListing;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Renders the metrics that plugins publish in Prometheus' text format. */
final class PluginMetricsText {
    private PluginMetricsText() {}

    static String render(List<PluginListing> plugins) {
        var families = new TreeMap<String, StringBuilder>();
        for (var plugin : plugins) {
            var prefix = "moorage_plugin_" + plugin.id().value().replaceAll("\\W", "_") + "_";
            for (var metric : plugin.metrics()) {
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
