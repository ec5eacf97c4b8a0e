package io.moorage.api.scheduler;

import io.moorage.api.Stable;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The current value of one Prometheus series. The master serves it as {@code moorage_plugin_PLUGIN_NAME} and adds the
 * label {@code plugin}.
 *
 * <p>A counter is served as {@code untyped} if it is negative or its name does not end in {@code _total}.
 */
@Stable
public record Metric(String name, Type type, String help, Map<String, String> labels, double value) {
    public static final int LABELS_MAX = 16;
    public static final int TEXT_LENGTH_MAX = 512;
    private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9_]{0,127}");

    /** The Prometheus metric type. */
    public enum Type {
        COUNTER,
        GAUGE
    }

    public Metric {
        Objects.requireNonNull(type);
        labels = Map.copyOf(labels);
        if (!Stream.concat(Stream.of(name), labels.keySet().stream()).allMatch(NAME.asMatchPredicate())
                || labels.containsKey("plugin")) {
            throw new IllegalArgumentException(
                    "The name and label names of metric '%s' must match %s, and label 'plugin' is reserved."
                            .formatted(name, NAME));
        }
        if (labels.size() > LABELS_MAX
                || Stream.concat(Stream.of(help), labels.values().stream())
                        .anyMatch(text -> text.length() > TEXT_LENGTH_MAX)) {
            throw new IllegalArgumentException("Metric '%s' exceeds %d labels, or %d characters in its help or a label."
                    .formatted(name, LABELS_MAX, TEXT_LENGTH_MAX));
        }
    }

    public static Metric gauge(String name, String help, double value) {
        return new Metric(name, Type.GAUGE, help, Map.of(), value);
    }

    public static Metric counter(String name, String help, double value) {
        return new Metric(name, Type.COUNTER, help, Map.of(), value);
    }

    public Metric withLabel(String label, String text) {
        var all = new HashMap<>(labels);
        all.put(label, text);
        return new Metric(name, type, help, all, value);
    }
}
