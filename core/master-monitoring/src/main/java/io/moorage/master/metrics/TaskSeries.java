package io.moorage.master.metrics;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Merges the series of some tasks from the scrapes of several agents. Not thread-safe. */
final class TaskSeries {
    static final int CHARS_MAX = 32 << 20;

    private static final String PREFIX = "moorage_task_";
    private static final Pattern LABEL = Pattern.compile("\\G(\\w+)=\"((?:[^\"\\\\]++|\\\\.)*+)\",?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    private final Predicate<Map<String, String>> selected;
    private final Map<String, StringBuilder> families = new TreeMap<>();
    private long chars;

    /** {@code selected} receives the labels of a series. */
    TaskSeries(Predicate<Map<String, String>> selected) {
        this.selected = selected;
    }

    /** Labels the series with the agent's ID, because executors on different agents can have the same ID. */
    void add(String agentId, String scrape) {
        var agent = "agent_id=\"%s\",".formatted(agentId.replace("\\", "\\\\").replace("\"", "\\\""));
        var headers = new HashMap<String, String>();
        // Not String.lines, because a label can contain a carriage return.
        for (var line : scrape.split("\n", -1)) {
            int start = line.indexOf('{') + 1;
            if (line.startsWith("# HELP " + PREFIX) || line.startsWith("# TYPE " + PREFIX)) {
                headers.merge(line.split(" ", -1)[2], line + "\n", String::concat);
            } else if (line.startsWith(PREFIX) && start > 0 && selected.test(labels(line.substring(start)))) {
                families.computeIfAbsent(
                                line.substring(0, start - 1), name -> new StringBuilder(headers.getOrDefault(name, "")))
                        .append(line, 0, start)
                        .append(agent)
                        .append(line, start, line.length())
                        .append('\n');
                chars += line.length() + agent.length();
            }
            if (chars > CHARS_MAX) {
                throw new IllegalArgumentException(
                        "Cannot send the tasks' metrics: they exceed %d MiB. Select a role or a workload."
                                .formatted(CHARS_MAX >> 20));
            }
        }
    }

    private static Map<String, String> labels(String text) {
        var labels = new HashMap<String, String>();
        LABEL.matcher(text)
                .results()
                .forEach(label -> labels.put(
                        label.group(1),
                        ESCAPE.matcher(label.group(2))
                                .replaceAll(escape -> escape.group(1).equals("n") ? "\n" : "$1")));
        return labels;
    }

    void writeTo(OutputStream out) throws IOException {
        for (var family : families.values()) {
            out.write(family.toString().getBytes(StandardCharsets.UTF_8));
        }
    }
}
