package io.moorage.benchmarks.colocation;

import io.moorage.benchmarks.colocation.Window.Pair;
import io.moorage.benchmarks.report.Svg;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Draws the CPU use of each second and, below it, the p99 of each window, as SVG. */
public final class ColocationPlot {
    private static final int MARGIN = 20;
    private static final int WIDTH = 720;
    private static final int HEIGHT = 100;
    private static final int USE_BOTTOM = 130;
    private static final int LATENCY_BOTTOM = 305;
    private static final String GREY = "#999";

    private ColocationPlot() {}

    public static String of(List<Pair> pairs) {
        var svg = new Svg(WIDTH + 2 * MARGIN, LATENCY_BOTTOM + 30);
        var windows = pairs.stream()
                .flatMap(pair -> Stream.of(pair.alone(), pair.colocated()))
                .toList();
        double slowest = windows.stream().mapToDouble(Window::p99Millis).max().orElseThrow();
        double width = (double) WIDTH / windows.size();
        svg.text(
                MARGIN,
                20,
                "black",
                String.format(
                        Locale.ROOT,
                        "Host CPU: tasks use %.0f%% alone and %.0f%% colocated, less the load generator",
                        100
                                * ColocationBenchmark.median(
                                        pairs, pair -> pair.alone().busy()),
                        100
                                * ColocationBenchmark.median(
                                        pairs, pair -> pair.colocated().busy())));
        svg.text(MARGIN, USE_BOTTOM + 18, Svg.BLUE, "■ Service");
        svg.text(MARGIN + 90, USE_BOTTOM + 18, Svg.ORANGE, "■ Revocable tasks");
        svg.text(MARGIN + 230, USE_BOTTOM + 18, GREY, "■ Load generator");
        svg.text(MARGIN, LATENCY_BOTTOM - HEIGHT - 25, "black", "The service's p99 in ms");
        for (int i = 0; i < windows.size(); i++) {
            var window = windows.get(i);
            double left = MARGIN + i * width;
            drawUse(svg, window, left, width - 2);
            double bar = HEIGHT * window.p99Millis() / slowest;
            svg.rectangle(left, LATENCY_BOTTOM - bar, width - 2, bar, i % 2 == 0 ? Svg.BLUE : Svg.ORANGE);
            svg.text(
                    left,
                    LATENCY_BOTTOM - (int) bar - 4,
                    "black",
                    String.format(Locale.ROOT, "%.1f", window.p99Millis()));
            svg.text(left, LATENCY_BOTTOM + 16, "#555", i % 2 == 0 ? "alone" : "colocated");
        }
        return svg.toString();
    }

    private static void drawUse(Svg svg, Window window, double left, double width) {
        svg.rectangle(left, USE_BOTTOM - HEIGHT, width, HEIGHT, "#eee");
        double stepWidth = width / window.steps().size();
        for (int i = 0; i < window.steps().size(); i++) {
            var step = window.steps().get(i);
            double scale =
                    HEIGHT / Math.max(window.cpus() * step.seconds(), step.service() + step.batch() + step.generator());
            double x = left + i * stepWidth;
            svg.rectangle(x, USE_BOTTOM - HEIGHT, stepWidth, scale * step.generator(), GREY);
            svg.rectangle(
                    x,
                    USE_BOTTOM - scale * (step.service() + step.batch()),
                    stepWidth,
                    scale * step.batch(),
                    Svg.ORANGE);
            svg.rectangle(x, USE_BOTTOM - scale * step.service(), stepWidth, scale * step.service(), Svg.BLUE);
        }
    }
}
