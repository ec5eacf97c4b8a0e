package io.moorage.replay.cli;

import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.replay.rehearsal.Fidelity;
import io.moorage.replay.rehearsal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The result of a rehearsal, which is also its JSON.
 *
 * @param recorded what happened; absent for a trace
 * @param fewestAgents if it is present, {@code changed} is the replay on that many
 */
public record Comparison(
        Instant from,
        double seconds,
        int tasks,
        int agents,
        Fidelity trust,
        Optional<Outcome> recorded,
        Outcome unchanged,
        Optional<Outcome> changed,
        Optional<Integer> fewestAgents) {
    String summary() {
        return "The history has %s and %s in %s."
                .formatted(
                        Words.count(tasks, "task"),
                        Words.count(agents, "agent"),
                        Words.duration(Duration.ofMillis(Math.round(seconds * 1000))));
    }

    Optional<String> conclusion() {
        return fewestAgents.map(fewest -> fewest == agents
                ? "The same work needs all of its agents to keep its waits."
                : "The same work needs %s instead of %d, at the same waits."
                        .formatted(Words.count(fewest, "agent"), agents));
    }

    /** Returns the outcomes by their titles. */
    Map<String, Outcome> columns() {
        var columns = new LinkedHashMap<String, Outcome>();
        recorded.ifPresent(outcome -> columns.put("RECORDED", outcome));
        columns.put("UNCHANGED", unchanged);
        changed.ifPresent(outcome -> columns.put("CHANGED", outcome));
        return columns;
    }

    /** Returns the table for the whole cluster and the one for the roles. The first row of each has the titles. */
    List<List<List<String>>> tables() {
        var totals = new ArrayList<List<String>>();
        totals.add(
                Stream.concat(Stream.of("CLUSTER"), columns().keySet().stream()).toList());
        BiConsumer<String, Function<Outcome, String>> row = (title, cell) -> totals.add(
                Stream.concat(Stream.of(title), columns().values().stream().map(cell))
                        .toList());
        row.accept("Mean wait", outcome -> seconds(outcome.all().meanSeconds()));
        row.accept("p99 wait", outcome -> seconds(outcome.all().p99Seconds()));
        row.accept("Jobs finish after", outcome -> seconds(outcome.all().finishSeconds()));
        row.accept("Tasks never started", outcome -> format("%,d", outcome.all().neverStarted()));
        row.accept("Evictions", outcome -> format("%,d", outcome.all().evictions()));
        unchanged
                .utilization()
                .keySet()
                .forEach(name -> row.accept(
                        "Utilization of " + name,
                        outcome -> format("%.1f %%", 100 * outcome.utilization().getOrDefault(name, 0.0))));
        row.accept("Machines at most", outcome -> format("%,d", outcome.machines()));
        row.accept("Machine-hours", outcome -> format("%,.2f", outcome.machineHours()));
        row.accept("Cost", outcome -> outcome.cost() > 0 ? format("%,.2f", outcome.cost()) : "-");

        var roles = new ArrayList<List<String>>();
        roles.add(List.of("ROLE", "RUN", "STARTED", "NEVER STARTED", "EVICTIONS", "MEAN WAIT", "P99 WAIT", "FINISH"));
        for (var role : unchanged.roles().keySet()) {
            columns()
                    .forEach((title, outcome) -> Optional.ofNullable(
                                    outcome.roles().get(role))
                            .ifPresent(waits -> roles.add(List.of(
                                    role,
                                    title.toLowerCase(Locale.ROOT),
                                    format("%,d", waits.started()),
                                    format("%,d", waits.neverStarted()),
                                    format("%,d", waits.evictions()),
                                    seconds(waits.meanSeconds()),
                                    seconds(waits.p99Seconds()),
                                    waits.finishSeconds() > 0 ? seconds(waits.finishSeconds()) : "-"))));
        }
        return List.of(totals, roles);
    }

    String text() {
        var text = new StringBuilder(summary())
                .append("\n\n")
                .append(trust.verdict())
                .append('\n');
        trust.approximations().forEach(note -> text.append("  - ").append(note).append('\n'));
        for (var rows : tables()) {
            var table = new Table(rows.getFirst().toArray(String[]::new));
            rows.stream().skip(1).forEach(row -> table.row(row.toArray(String[]::new)));
            text.append('\n').append(table);
        }
        conclusion().ifPresent(line -> text.append('\n').append(line).append('\n'));
        return text.toString();
    }

    private static String seconds(double seconds) {
        return format(seconds < 100 ? "%.1f s" : "%,.0f s", seconds);
    }

    private static String format(String form, Object value) {
        return String.format(Locale.ROOT, form, value);
    }
}
