package io.moorage.api.scheduler;

import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.format.Compatible;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The current value of one Prometheus series. The master serves it as {@code moorage_plugin_PLUGIN_NAME} and adds the
 * label {@code plugin}.
 *
 * <p>A counter is served as {@code untyped} if it is negative or its name does not end in {@code _total}.
 *
 * @param value for a histogram, the sum of the observed values
 * @param histogram present exactly for that type
 */
@Stable
public record Metric(
        String name,
        Type type,
        String help,
        Map<String, String> labels,
        double value,

        @Experimental(since = "0.6") @Compatible("Only sent by plugins that are built for it.")
        Optional<Histogram> histogram) {
    public static final int LABELS_MAX = 16;
    public static final int TEXT_LENGTH_MAX = 512;
    private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9_]{0,127}");

    /** The Prometheus metric type. */
    public enum Type {
        COUNTER,
        GAUGE,
        @Experimental(since = "0.6")
        @Compatible("Only sent by plugins that are built for it.")
        HISTOGRAM
    }

    /** The number of observed values up to a finite bound. */
    @Experimental(since = "0.6")
    @Compatible("Only in a field that an older peer ignores.")
    public record Bucket(double bound, long count) {}

    /**
     * A distribution. It counts as one series towards a plugin's limit.
     *
     * @param buckets in ascending order; each includes those before it
     * @param count the number of all observed values
     */
    @Experimental(since = "0.6")
    @Compatible("Only in a field that an older peer ignores.")
    public record Histogram(List<Bucket> buckets, long count) {
        public static final int BUCKETS_MAX = 32;

        public Histogram {
            buckets = List.copyOf(buckets);
            var last = new Bucket(Double.NEGATIVE_INFINITY, 0);
            boolean valid = buckets.size() <= BUCKETS_MAX;
            for (var bucket : buckets) {
                valid &= Double.isFinite(bucket.bound) && bucket.bound > last.bound && bucket.count >= last.count;
                last = bucket;
            }
            if (!valid || count < last.count) {
                throw new IllegalArgumentException(
                        "A histogram must have at most %d buckets, whose finite bounds rise and whose counts do not fall."
                                .formatted(BUCKETS_MAX));
            }
        }
    }

    public Metric(String name, Type type, String help, Map<String, String> labels, double value) {
        this(name, type, help, labels, value, Optional.empty());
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
        if (histogram.isPresent() != (type == Type.HISTOGRAM) || (histogram.isPresent() && labels.containsKey("le"))) {
            throw new IllegalArgumentException(
                    "Metric '%s' must have buckets exactly if it is a histogram, which reserves label 'le'."
                            .formatted(name));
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

    @Experimental(since = "0.6")
    public static Metric histogram(String name, String help, double sum, Histogram histogram) {
        return new Metric(name, Type.HISTOGRAM, help, Map.of(), sum, Optional.of(histogram));
    }

    public Metric withLabel(String label, String text) {
        var all = new HashMap<>(labels);
        all.put(label, text);
        return new Metric(name, type, help, all, value, histogram);
    }
}
