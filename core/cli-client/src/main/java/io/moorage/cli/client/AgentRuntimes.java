package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the runtimes that the master reports for its agents. */
public final class AgentRuntimes {
    private static final int HOSTS_SHOWN_MAX = 3;

    private AgentRuntimes() {}

    /** Returns the names of an agent's available runtimes. */
    public static String available(JsonNode agent) {
        var runtimes = Json.elements(agent.path("runtimes"));
        var names = runtimes.stream()
                .filter(runtime -> runtime.path("available").asBoolean())
                .map(runtime -> runtime.path("name").asText())
                .collect(Collectors.joining(","));
        return runtimes.isEmpty() ? "unknown" : names.isEmpty() ? "none" : names;
    }

    /** Returns one line for each distinct missing runtime or unenforced limit, with the affected hosts. */
    public static List<String> warnings(List<JsonNode> agents) {
        var hostsByWarning = new LinkedHashMap<String, List<String>>();
        for (var agent : agents) {
            for (var warning : new LinkedHashSet<>(agent.path("runtimes").findValuesAsText("warning"))) {
                hostsByWarning
                        .computeIfAbsent(warning, absent -> new ArrayList<>())
                        .add(agent.path("hostname").asText());
            }
        }
        hostsByWarning.remove("");
        return hostsByWarning.entrySet().stream()
                .map(entry -> hosts(entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    /** Lists the first few hosts and counts the rest. */
    public static String hosts(List<String> hosts) {
        var shown = hosts.stream().limit(HOSTS_SHOWN_MAX).collect(Collectors.joining(", "));
        return hosts.size() > HOSTS_SHOWN_MAX
                ? "%s and %d more".formatted(shown, hosts.size() - HOSTS_SHOWN_MAX)
                : shown;
    }
}
