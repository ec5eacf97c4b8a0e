package io.moorage.master.explain;

import io.moorage.api.AgentId;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.workload.offer.AgentLabel;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names agents by hostname. The end of the ID is added only if a host has had several agents. */
public final class AgentNames {
    /** An ID in a command, or a quoted ID or hostname that may be followed by the other in parentheses. */
    private static final Pattern MENTION = Pattern.compile(
            "(?<command>'moor [a-z-]+ )(?<argument>[^'\\s]+)'|(?<=[aA]gent )'(?<name>[^'\\s]+)'(?<note> \\((?<other>[^()\\s]+)\\))?");

    private final Map<String, AdmittedAgent> byId = new HashMap<>();
    private final Map<String, Integer> hostCounts = new HashMap<>();
    private final Map<String, Integer> suffixCounts = new HashMap<>();

    public AgentNames(ClusterState state) {
        state.decided().agents().forEach((id, agent) -> {
            byId.put(id.value(), agent);
            hostCounts.merge(agent.hostname(), 1, Integer::sum);
            suffixCounts.merge(AgentLabel.suffix(id), 1, Integer::sum);
        });
    }

    /** Returns the quoted name for a message. */
    String label(AdmittedAgent agent) {
        return unique(agent.hostname()) ? "'" + agent.hostname() + "'" : AgentLabel.of(agent.id(), agent.hostname());
    }

    /** Returns the name that selects only this agent in a command. */
    String argument(AdmittedAgent agent) {
        return unique(agent.hostname()) ? agent.hostname() : shortId(agent.id());
    }

    /** Replaces the agent IDs in a message. */
    public String rewrite(String message) {
        return MENTION.matcher(message).replaceAll(found -> {
            var command = found.group("command");
            var agent = byId.get(found.group(command == null ? "name" : "argument"));
            String text;
            if (agent == null) {
                boolean redundant = command == null
                        && unique(found.group("name"))
                        && suffixCounts.containsKey(found.group("other"));
                text = redundant ? "'" + found.group("name") + "'" : found.group();
            } else if (command != null) {
                text = command + argument(agent) + "'";
            } else {
                boolean keepNote =
                        found.group("note") != null && !agent.hostname().equals(found.group("other"));
                text = label(agent) + (keepNote ? found.group("note") : "");
            }
            return Matcher.quoteReplacement(text);
        });
    }

    private boolean unique(String hostname) {
        return hostCounts.getOrDefault(hostname, 0) == 1;
    }

    private String shortId(AgentId id) {
        var suffix = AgentLabel.suffix(id);
        return suffixCounts.getOrDefault(suffix, 0) == 1 ? suffix : id.value();
    }
}
