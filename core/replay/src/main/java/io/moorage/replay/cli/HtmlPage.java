package io.moorage.replay.cli;

import io.moorage.replay.rehearsal.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A comparison as one page, without scripts or other files. */
final class HtmlPage {
    private static final int WIDTH = 800;
    private static final int HEIGHT = 160;
    private static final Map<String, String> COLORS =
            Map.of("RECORDED", "#999999", "UNCHANGED", "#0072b2", "CHANGED", "#d55e00");
    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en"><meta charset="utf-8"><title>Moorage rehearsal</title>
            <style>
              body { font: 15px/1.4 sans-serif; max-width: 56rem; margin: 2rem auto; padding: 0 1rem; color: #222 }
              table { border-collapse: collapse; margin: 1.5rem 0 }
              th, td { padding: .2rem .7rem; text-align: right; border-bottom: 1px solid #ddd }
              th { font-size: 12px }
              th:first-child, td:first-child { text-align: left; padding-left: 0 }
              svg { width: 100%; font-size: 12px }
            </style>
            <h1>Rehearsal</h1>
            """;

    private HtmlPage() {}

    /** @param command the command line, which names the changes */
    static String of(Comparison comparison, String command) {
        var page = new StringBuilder(HEAD);
        page.append(element("pre", command)).append(element("p", comparison.summary()));
        page.append(element("p", comparison.trust().verdict())).append("<ul>");
        comparison.trust().approximations().forEach(note -> page.append(element("li", note)));
        page.append("</ul>");
        comparison.conclusion().ifPresent(line -> page.append(element("h2", line)));
        for (var rows : comparison.tables()) {
            page.append("<table>");
            for (int i = 0; i < rows.size(); i++) {
                var tag = i == 0 ? "th" : "td";
                page.append("<tr>");
                rows.get(i).forEach(cell -> page.append(element(tag, cell)));
            }
            page.append("</table>\n");
        }
        page.append(plot("Requested CPUs", comparison, Outcome.Series::cpus));
        page.append(plot("Waiting tasks", comparison, Outcome.Series::waitingTasks));
        return page.append(plot("Machines", comparison, Outcome.Series::machines))
                .append("</html>\n")
                .toString();
    }

    private static String axisEnd(double seconds) {
        return seconds < 7200
                ? String.format(Locale.ROOT, "%,.0f s", seconds)
                : String.format(Locale.ROOT, "%,.1f h", seconds / 3600);
    }

    private static String plot(String title, Comparison comparison, Function<Outcome.Series, List<Double>> values) {
        var outcomes = comparison.columns().values();
        double seconds = outcomes.stream().mapToDouble(Outcome::seconds).max().orElseThrow();
        double top = Math.ceil(outcomes.stream()
                        .flatMap(outcome -> values.apply(outcome.series()).stream())
                        .reduce(1.0, Math::max)
                - 1e-6);
        var svg = new StringBuilder(
                String.format(Locale.ROOT, """
                <h2>%1$s</h2><svg role="img" aria-label="%1$s over time" viewBox="-60 -25 %2$d %3$d">
                <path d="M0 0V%5$dH%4$d" fill="none" stroke="#222"/>
                <text x="-6" y="4" text-anchor="end">%6$,.0f</text><text x="-6" y="%5$d" text-anchor="end">0</text>
                <text x="%4$d" y="%5$d" dy="16" text-anchor="end">%7$s</text>
                """, title, WIDTH + 70, HEIGHT + 50, WIDTH, HEIGHT, top, axisEnd(seconds)));
        int legend = 0;
        for (var column : comparison.columns().entrySet()) {
            var steps = values.apply(column.getValue().series());
            double stepWidth = WIDTH * column.getValue().seconds() / seconds / steps.size();
            var points = IntStream.range(0, steps.size())
                    .mapToObj(i -> String.format(
                            Locale.ROOT, "%.1f,%.1f", (i + 0.5) * stepWidth, HEIGHT * (1 - steps.get(i) / top)))
                    .collect(Collectors.joining(" "));
            svg.append(String.format(
                    Locale.ROOT,
                    """
                    <polyline points="%s" fill="none" stroke="%2$s" stroke-width="1.5"/><text x="%3$d" y="-10" fill="%2$s">%4$s</text>
                    """,
                    points,
                    COLORS.get(column.getKey()),
                    100 * legend++,
                    column.getKey().toLowerCase(Locale.ROOT)));
        }
        return svg.append("</svg>\n").toString();
    }

    private static String element(String tag, String text) {
        return "<%1$s>%2$s</%1$s>"
                .formatted(tag, text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
    }
}
