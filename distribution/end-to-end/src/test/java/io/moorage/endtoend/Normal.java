package io.moorage.endtoend;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The rule by which answers are made comparable: what each master gives or measures itself has one form, all else stays byte for byte.
 *
 * <ul>
 *   <li>ids of agents: {@code S0} and so on, in the order of the recording
 *   <li>other ids that begin with a UUID, and UUIDs as base64: {@code ID}
 *   <li>times (seconds and nanoseconds since 1970) that are not 0: {@code 1}; process ids and uptimes likewise
 *   <li>hosts and ports: {@code HOST} and {@code 1}
 *   <li>paths of folders: {@code PATH}
 * </ul>
 */
final class Normal {
    private record Rule(Pattern pattern, String replacement) {}

    private static final Rule[] RULES = {
        new Rule(Pattern.compile("\"(git_sha|build_date|build_user)\":\"[^\"]*\""), "\"$1\":\"\""),
        new Rule(Pattern.compile("\"build_time\":[0-9.E]+"), "\"build_time\":1"),
        new Rule(Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(-[A-Z]?[0-9]+)*"), "ID"),
        new Rule(Pattern.compile("\"(uuid|status_update_uuid)\":\"[A-Za-z0-9+/]{22}==\""), "\"$1\":\"ID\""),
        new Rule(Pattern.compile("\"uuid\":\\{\"value\":\"[A-Za-z0-9+/]{22}==\""), "\"uuid\":{\"value\":\"ID\""),
        new Rule(
                Pattern.compile(
                        "\"(timestamp|nanoseconds|executor_pid|[a-z_]*_time(?:_seconds)?|master/uptime_secs)\":[0-9]*[1-9][0-9.E]*"),
                "\"$1\":1"),
        new Rule(Pattern.compile("(\\{[A-Z]+_DIR\\}|/tmp|/work|/root)[^\"\\\\]*"), "PATH"),
        new Rule(Pattern.compile("localhost|127\\.0\\.0\\.1|(?<=\")" + Pattern.quote(hostname()) + "(?=\")"), "HOST"),
        new Rule(Pattern.compile("HOST:[0-9]+"), "HOST:1"),
        new Rule(Pattern.compile("\"port\":(\"?)[0-9]+"), "\"port\":$11"),
    };

    private static final Pattern RECORDED_AGENT =
            Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}-(S[0-9]+)");

    private final Map<String, String> agents;

    /** @param agents what the recording calls ours, by their ids */
    Normal(Map<String, String> agents) {
        this.agents = Map.copyOf(agents);
    }

    /** By which an agent calls itself. */
    private static String hostname() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    String of(String text) {
        var normal = RECORDED_AGENT.matcher(text).replaceAll("$1");
        for (var agent : agents.entrySet()) {
            normal = normal.replaceAll(agent.getKey() + "\\b", agent.getValue());
        }
        for (var rule : RULES) {
            normal = rule.pattern().matcher(normal).replaceAll(rule.replacement());
        }
        return normal;
    }
}
