package io.moorage.benchmarks.savings;

import io.moorage.replay.trace.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An SVG plot of the machines of each arrangement, and of the CPUs over time in the pool with reclaim. */
final class SavingsPlot {
    private static final int LEFT = 160;
    private static final int WIDTH = 560;
    private static final int BOTTOM = 350;
    private static final int HEIGHT = 190;
    private static final int POINTS_MAX = 280;
    private static final String BLUE = "#0072b2";
    private static final String ORANGE = "#e69f00";

    private final StringBuilder svg = new StringBuilder();

    private SavingsPlot() {}

    static String of(int separate, int pool, Outcome reclaim) {
        var plot = new SavingsPlot();
        plot.add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='760' height='385' font-family='sans-serif' font-size='13'>");
        plot.add("<rect width='760' height='385' fill='white'/>");
        plot.text(
                20,
                22,
                "black",
                "Fewest machines at a mean batch wait of at most %d s".formatted(WorkloadReplay.WAIT_SECONDS_MAX));
        double scale = (double) WIDTH / Math.max(separate, Math.max(pool, reclaim.machines()));
        plot.bar(35, "Separate clusters", separate, scale, "#999");
        plot.bar(60, "One pool", pool, scale, "#999");
        plot.bar(85, "With reclaim", reclaim.machines(), scale, BLUE);
        plot.text(20, 140, "black", "CPUs in the pool with reclaim");
        plot.timeline(reclaim.timeline(), reclaim.machines() * Workload.MACHINE_CPUS);
        plot.add("</svg>");
        return plot.svg.toString();
    }

    private void bar(int y, String title, int machines, double scale, String color) {
        text(20, y + 14, "black", title);
        add("<rect x='%d' y='%d' width='%.0f' height='18' fill='%s'/>", LEFT, y, machines * scale, color);
        text(LEFT + machines * scale + 6, y + 14, "black", Integer.toString(machines));
    }

    private void timeline(List<Outcome.Cpus> steps, int capacity) {
        double scale =
                HEIGHT / steps.stream().mapToDouble(Outcome.Cpus::requested).reduce(capacity, Math::max);
        var area = "<polygon points='%d,%d %s %d,%d' fill='%s'/>";
        add(area, LEFT, BOTTOM, points(steps, scale, Outcome.Cpus::requested), LEFT + WIDTH, BOTTOM, "#ddd");
        add(
                area,
                LEFT,
                BOTTOM,
                points(steps, scale, cpus -> cpus.usedByServices() + cpus.usedByBatch()),
                LEFT + WIDTH,
                BOTTOM,
                ORANGE);
        add(area, LEFT, BOTTOM, points(steps, scale, Outcome.Cpus::usedByServices), LEFT + WIDTH, BOTTOM, BLUE);
        add("<path d='M%d %.0f h%d' stroke='black' stroke-dasharray='5'/>", LEFT, BOTTOM - capacity * scale, WIDTH);
        text(20, BOTTOM - 65, "black", "- - Capacity: " + capacity);
        text(20, BOTTOM - 45, "#777", "■ Requested");
        text(20, BOTTOM - 25, ORANGE, "■ Used by batch");
        text(20, BOTTOM - 5, BLUE, "■ Used by services");
        double days = (double) steps.size()
                * Workload.STEP.toSeconds()
                / Duration.ofDays(1).toSeconds();
        for (int day = 0; day < days; day += (int) Math.ceil(days / 10)) {
            text(LEFT + WIDTH * day / days, BOTTOM + 18, "#555", "day " + day);
        }
    }

    /** Returns the means of equal groups of steps as coordinates. */
    private static String points(List<Outcome.Cpus> steps, double scale, ToDoubleFunction<Outcome.Cpus> value) {
        int count = Math.min(POINTS_MAX, steps.size());
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    var group = steps.subList(i * steps.size() / count, (i + 1) * steps.size() / count);
                    double mean = group.stream().mapToDouble(value).average().orElseThrow();
                    return (LEFT + WIDTH * i / Math.max(1, count - 1)) + "," + Math.round(BOTTOM - mean * scale);
                })
                .collect(Collectors.joining(" "));
    }

    private void text(double x, int y, String color, String content) {
        add("<text x='%.0f' y='%d' fill='%s'>%s</text>", x, y, color, content);
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
