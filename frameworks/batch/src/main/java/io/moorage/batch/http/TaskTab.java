package io.moorage.batch.http;

import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.Outcome;
import io.moorage.batch.http.TaskRoutes.Row;
import io.moorage.workload.page.Button;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import io.moorage.workload.page.TaskOutput;
import java.util.List;
import java.util.Optional;

/** The tasks of a job or workflow in the console. */
record TaskTab(List<Job> jobs) {
    void addTo(Page page) {
        page.tab("tasks", "Tasks").table(table()).output(Optional.empty());
        jobs.stream()
                .filter(job -> job.failed() > 0)
                .findFirst()
                .flatMap(job -> TaskRoutes.rows(List.of(job))
                        .filter(row -> row.status().equals("failed"))
                        .findFirst())
                .ifPresent(row ->
                        page.failure(step(row).map("Step %s: "::formatted).orElse("") + result(row), output(row)));
    }

    private PageTable<Row> table() {
        return new PageTable<Row>("Tasks", () -> TaskRoutes.rows(jobs).toList(), TaskTab::name)
                .column("Task", TaskTab::link, Row::index)
                .status(Row::status, TaskRoutes.STATUSES)
                .sortedByStatus()
                .column("Result", row -> Content.of(result(row)))
                .column("Attempts", row -> Content.of(Integer.toString(row.attempts())), Row::attempts)
                .column("Actions", TaskTab::buttons)
                .search(Row::text);
    }

    private static Content link(Row row) {
        var cell = output(row).map(task -> new Content().task(name(row), task)).orElseGet(() -> Content.of(name(row)));
        row.forEachParameter((name, value) -> cell.detail(name + "=" + value));
        return cell;
    }

    private static String result(Row row) {
        var outcome = row.job().outcome(row.ordinal());
        // Only the agent's message names the missing output, or why the task could not start.
        var detailed = row.job().failures().stream()
                .filter(any -> outcome.equals(Outcome.OUTPUTS_UNSAVED) || outcome.kind() == Outcome.Kind.NOT_STARTED)
                .filter(failure -> row.job().lastTaskId(row.ordinal()).equals(Optional.of(failure.taskId())))
                .findFirst();
        if (detailed.isPresent()) {
            return detailed.get().sentence();
        }
        var json = row.toJson();
        return json.path("sentence").asText(json.has("exitCode") ? "Exit code " + json.path("exitCode") : "");
    }

    private static Content buttons(Row row) {
        var buttons = new Content();
        row.job().live(row.ordinal()).ifPresent(task -> buttons.kill(task.taskId()));
        if (row.status().equals("failed")) {
            buttons.button(new Button("Retry", "retry")
                    .labelled("Retry " + name(row))
                    .on(row.job().id())
                    .argument("indices", row.index() + "-" + row.index()));
        }
        output(row).ifPresent(buttons::logs);
        savedOutputs(row).ifPresent(buttons::outputs);
        return buttons;
    }

    /** Returns the task if it is certain to have saved outputs. */
    static Optional<TaskOutput> savedOutputs(Row row) {
        var job = row.job().definition();
        return row.status().equals("succeeded")
                        && !job.reuse()
                        && !job.outputs().isEmpty()
                        && job.savesOutputs(row.ordinal())
                        && job.needsAllOutputs(row.ordinal())
                ? output(row)
                : Optional.empty();
    }

    private static Optional<TaskOutput> output(Row row) {
        var prefix = row.toJson().path("filePrefix").asText();
        return row.job()
                .lastTaskId(row.ordinal())
                .flatMap(
                        task -> row.job().lastAgentId(row.ordinal()).map(agent -> new TaskOutput(task, agent, prefix)));
    }

    private static String name(Row row) {
        return step(row).orElse("Task") + " " + row.index();
    }

    private static Optional<String> step(Row row) {
        return row.job().definition().step().map(step -> step.name());
    }
}
