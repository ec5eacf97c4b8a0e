package io.moorage.endpoints.metrics;

import io.moorage.api.Resources;
import io.moorage.api.scheduler.Metric;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.zip.GZIPOutputStream;

/**
 * The samples of one Prometheus scrape. Nothing is kept between scrapes, so a series disappears with the thing that it
 * describes. Labels are given as alternating names and values, and samples with equal labels are added. Not thread-safe.
 */
public final class Scrape {
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private final Map<String, Family> families = new HashMap<>();
    private final Map<String, HistogramSnapshot.Builder> histograms = new HashMap<>();
    private final List<MetricSnapshot> snapshots = new ArrayList<>();

    private record Family(MetricMetadata metadata, boolean counter, Map<Labels, Double> values) {
        MetricSnapshot snapshot() {
            if (!counter) {
                return new GaugeSnapshot(
                        metadata, points((labels, value) -> new GaugeDataPointSnapshot(value, labels, null)));
            }
            if (metadata.getName().endsWith("_total")
                    && values.values().stream().noneMatch(value -> value < 0)) {
                return new CounterSnapshot(
                        metadata, points((labels, value) -> new CounterDataPointSnapshot(value, labels, null, 0)));
            }
            // The library would rename or reject such a counter, which a plugin may publish.
            return new UnknownSnapshot(
                    metadata, points((labels, value) -> new UnknownDataPointSnapshot(value, labels, null)));
        }

        private <T> List<T> points(BiFunction<Labels, Double, T> point) {
            return values.entrySet().stream()
                    .map(entry -> point.apply(entry.getKey(), entry.getValue()))
                    .toList();
        }
    }

    public void gauge(String name, String help, Number value, String... labels) {
        add(name, help, false, value, labels);
    }

    /** Adds a gauge that is 1 or 0. */
    public void flag(String name, String help, boolean value, String... labels) {
        gauge(name, help, value ? 1 : 0, labels);
    }

    public void counter(String name, String help, Number value, String... labels) {
        add(name, help, true, value, labels);
    }

    /** Adds a gauge for each scalar resource, with the label "resource". */
    public void resources(String name, String help, Resources resources, String... labels) {
        var scalars = resources.flattened().scalars();
        var all = Arrays.copyOf(labels, labels.length + 2);
        all[labels.length] = "resource";
        for (var resource : scalars.byName().keySet()) {
            all[labels.length + 1] = resource;
            gauge(name, help, scalars.units(resource), all);
        }
    }

    /** Adds a summary with the median and the 99th percentile. */
    public void summary(String name, String help, long count, DoubleUnaryOperator quantile) {
        var quantiles = Quantiles.builder()
                .quantile(0.5, quantile.applyAsDouble(0.5))
                .quantile(0.99, quantile.applyAsDouble(0.99))
                .build();
        var point = SummaryDataPointSnapshot.builder()
                .count(count)
                .quantiles(quantiles)
                .build();
        snapshots.add(new SummarySnapshot(new MetricMetadata(name, help), List.of(point)));
    }

    /** Adds one series of a histogram. Its labels must differ from those of the others. */
    public void histogram(String name, String help, double sum, Metric.Histogram histogram, String... labels) {
        var buckets = ClassicHistogramBuckets.builder();
        long below = 0;
        for (var bucket : histogram.buckets()) {
            buckets.bucket(bucket.bound(), bucket.count() - below);
            below = bucket.count();
        }
        buckets.bucket(Double.POSITIVE_INFINITY, histogram.count() - below);
        histograms
                .computeIfAbsent(
                        name, absent -> HistogramSnapshot.builder().name(name).help(help))
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(buckets.build())
                        .sum(sum)
                        .labels(Labels.of(labels))
                        .build());
    }

    void include(MetricSnapshots others) {
        others.forEach(snapshots::add);
    }

    /** Returns the samples in Prometheus' text format. */
    public byte[] encode(boolean gzip) {
        var all = new ArrayList<>(snapshots);
        families.values().forEach(family -> all.add(family.snapshot()));
        histograms.values().forEach(histogram -> all.add(histogram.build()));
        var bytes = new ByteArrayOutputStream();
        try (OutputStream out = gzip ? new GZIPOutputStream(bytes) : bytes) {
            PrometheusTextFormatWriter.create().write(out, new MetricSnapshots(all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void add(String name, String help, boolean counter, Number value, String... labels) {
        families.computeIfAbsent(name, absent -> new Family(new MetricMetadata(name, help), counter, new HashMap<>()))
                .values()
                .merge(Labels.of(labels), value.doubleValue(), Double::sum);
    }
}
