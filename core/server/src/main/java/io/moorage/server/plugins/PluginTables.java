package io.moorage.server.plugins;

import io.moorage.cli.text.Table;
import io.moorage.protocol.api.PluginApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The tables of {@code moor plugin list}. */
public final class PluginTables {
    private static final int HASH_DIGITS = 8;

    private PluginTables() {}

    /** Returns the non-empty tables for a response of the plugins route. */
    public static List<Table> of(PluginApi.PluginList response) {
        var onMaster = response.plugins();
        var onAgents = response.agentPlugins();
        var tables = new ArrayList<Table>();
        if (!onMaster.isEmpty()) {
            tables.add(master(onMaster));
        }
        if (!onAgents.isEmpty()) {
            tables.add(agents(onAgents));
        }
        if (onMaster.stream().anyMatch(plugin -> !plugin.stops().isEmpty())) {
            tables.add(stops(onMaster));
        }
        return tables;
    }

    private static Table master(List<PluginApi.Plugin> plugins) {
        var table = new Table("PLUGIN", "VERSION", "STATE", "RUNS IN", "SHA-256", "FRAMEWORK", "ERRORS", "REASON");
        for (var plugin : plugins) {
            table.row(
                    plugin.name(),
                    plugin.version(),
                    plugin.state().toLowerCase(Locale.ROOT),
                    plugin.place().isEmpty() ? "master" : plugin.place(),
                    hash(plugin.sha256()),
                    plugin.framework(),
                    String.valueOf(plugin.errors()),
                    plugin.reason());
        }
        return table;
    }

    private static Table agents(List<PluginApi.PluginOnAgent> plugins) {
        var table = new Table("AGENT PLUGIN", "VERSION", "STATE", "AGENT", "HOST", "SHA-256", "PROVIDES", "REASON");
        for (var entry : plugins) {
            var plugin = entry.plugin();
            table.row(
                    plugin.id(),
                    plugin.version(),
                    plugin.state().toLowerCase(Locale.ROOT),
                    entry.agent().substring(entry.agent().lastIndexOf('-') + 1),
                    entry.hostname(),
                    hash(plugin.sha256()),
                    plugin.provides(),
                    plugin.reason());
        }
        return table;
    }

    private static Table stops(List<PluginApi.Plugin> plugins) {
        var table = new Table("STOPPED AT", "PLUGIN", "REASON");
        for (var plugin : plugins) {
            for (var stop : plugin.stops()) {
                table.row(stop.at().toString(), plugin.name(), stop.reason());
            }
        }
        return table;
    }

    private static String hash(String sha256) {
        return sha256.substring(0, Math.min(HASH_DIGITS, sha256.length()));
    }
}
