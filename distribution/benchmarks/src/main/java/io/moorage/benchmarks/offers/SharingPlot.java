package io.moorage.benchmarks.offers;

import io.moorage.benchmarks.report.Svg;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Draws each run's tasks over time as SVG, with a row for each slot. */
public final class SharingPlot {
    private static final int MARGIN = 20;
    private static final int WIDTH = 720;
    private static final int ROWS_HEIGHT = 64;
    private static final int PANEL_HEIGHT = 130;
    private static final String ENGINE = Svg.BLUE;
    private static final String BATCH = Svg.ORANGE;

    private final Svg svg;
    private final double seconds;

    private SharingPlot(Svg svg, double seconds) {
        this.svg = svg;
        this.seconds = seconds;
    }

    public static String of(SharingEngine engine, List<SharingRun> runs) {
        int height = runs.size() * PANEL_HEIGHT + 30;
        var svg = new Svg(WIDTH + 2 * MARGIN, height);
        var plot = new SharingPlot(
                svg, runs.stream().mapToDouble(SharingRun::makespan).max().orElseThrow());
        for (int i = 0; i < runs.size(); i++) {
            plot.panel(runs.get(i), i * PANEL_HEIGHT + 40);
        }
        svg.text(MARGIN, height - 10, ENGINE, "■ %s task".formatted(engine.title()));
        svg.text(MARGIN + 100, height - 10, BATCH, "■ Batch task");
        svg.text(MARGIN + 210, height - 10, "black", "▼ Job submitted. Each row is one CPU.");
        return svg.toString();
    }

    private void panel(SharingRun run, int top) {
        svg.text(
                MARGIN,
                top - 20,
                "black",
                String.format(
                        Locale.ROOT,
                        "%s: %.0f%% utilization, mean job %.1f s, finished after %.1f s",
                        run.title(),
                        100 * run.utilization(),
                        run.meanJobSeconds(task -> true),
                        run.makespan()));
        svg.rectangle(MARGIN, top, WIDTH, ROWS_HEIGHT, "#eee");
        var freeAt = new double[run.slots()];
        double rowHeight = (double) ROWS_HEIGHT / run.slots();
        for (var task : run.tasks().stream()
                .sorted(Comparator.comparingDouble(SharingRun.Task::start))
                .toList()) {
            // The engine fills the rows from the top, and batch from the bottom.
            int row = IntStream.range(0, run.slots())
                    .map(i -> task.onEngine() ? i : run.slots() - 1 - i)
                    .filter(i -> freeAt[i] <= task.start())
                    .findFirst()
                    .orElse(0);
            freeAt[row] = task.end();
            svg.rectangle(
                    x(task.start()),
                    top + row * rowHeight,
                    x(task.end()) - x(task.start()),
                    rowHeight * 0.95,
                    task.onEngine() ? ENGINE : BATCH);
        }
        run.tasks().stream()
                .mapToInt(SharingRun.Task::job)
                .distinct()
                .forEach(job -> svg.text(x(job * (double) run.gap()) - 5, top - 2, job % 2 == 0 ? ENGINE : BATCH, "▼"));
        for (int tick = 0; tick < seconds; tick += 10 * (int) Math.ceil(seconds / 120)) {
            svg.text(x(tick) - 4, top + ROWS_HEIGHT + 15, "#555", tick + " s");
        }
    }

    private double x(double time) {
        return MARGIN + WIDTH * time / seconds;
    }
}
