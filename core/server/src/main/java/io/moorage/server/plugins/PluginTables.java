package io.moorage.server.plugins;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The tables of {@code moor plugin list}. */
public final class PluginTables {
    private static final int HASH_DIGITS = 8;

    private PluginTables() {}

    /** Returns the non-empty tables for a response of the plugins route. */
    public static List<Table> of(JsonNode response) {
        var onMaster = Json.elements(response.isArray() ? response : response.path("plugins"));
        var onAgents = Json.elements(response.path("agent_plugins"));
        var tables = new ArrayList<Table>();
        if (!onMaster.isEmpty()) {
            tables.add(master(onMaster));
        }
        if (!onAgents.isEmpty()) {
            tables.add(agents(onAgents));
        }
        if (onMaster.stream().anyMatch(plugin -> !plugin.path("stops").isEmpty())) {
            tables.add(stops(onMaster));
        }
        return tables;
    }

    /** Returns a plugin's ID, or its file name if the zip is unreadable. */
    public static String name(JsonNode plugin) {
        var id = plugin.path("id").asText();
        return id.isEmpty()
                ? String.valueOf(Path.of(plugin.path("source").asText()).getFileName())
                : id;
    }

    private static Table master(List<JsonNode> plugins) {
        var table = new Table("PLUGIN", "VERSION", "STATE", "RUNS IN", "SHA-256", "FRAMEWORK", "ERRORS", "REASON");
        for (var plugin : plugins) {
            table.row(
                    name(plugin),
                    plugin.path("version").asText(),
                    state(plugin),
                    plugin.path("place").asText("master"),
                    hash(plugin),
                    plugin.path("framework").asText(""),
                    plugin.path("errors").asText("0"),
                    plugin.path("reason").asText(""));
        }
        return table;
    }

    private static Table agents(List<JsonNode> plugins) {
        var table = new Table("AGENT PLUGIN", "VERSION", "STATE", "AGENT", "HOST", "SHA-256", "PROVIDES", "REASON");
        for (var plugin : plugins) {
            var agent = plugin.path("agent").asText();
            table.row(
                    name(plugin),
                    plugin.path("version").asText(),
                    state(plugin),
                    agent.substring(agent.lastIndexOf('-') + 1),
                    plugin.path("hostname").asText(),
                    hash(plugin),
                    plugin.path("provides").asText(),
                    plugin.path("reason").asText());
        }
        return table;
    }

    private static Table stops(List<JsonNode> plugins) {
        var table = new Table("STOPPED AT", "PLUGIN", "REASON");
        for (var plugin : plugins) {
            for (var stop : plugin.path("stops")) {
                table.row(
                        stop.path("at").asText(),
                        name(plugin),
                        stop.path("reason").asText());
            }
        }
        return table;
    }

    private static String state(JsonNode plugin) {
        return plugin.path("state").asText().toLowerCase(Locale.ROOT);
    }

    private static String hash(JsonNode plugin) {
        var sha256 = plugin.path("sha256").asText("");
        return sha256.substring(0, Math.min(HASH_DIGITS, sha256.length()));
    }
}
