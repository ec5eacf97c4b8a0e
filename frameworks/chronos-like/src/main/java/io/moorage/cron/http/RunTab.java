package io.moorage.cron.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import io.moorage.workload.page.TaskOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The active, ended and missed runs of a schedule in the console.
 *
 * @param details the part of {@link JobJson#explained} that lists the runs
 */
record RunTab(JsonNode details) {
    private static final int SPANS_MAX = 100;

    void addTo(Page page) {
        var runs = Stream.concat(
                        details.path("running").valueStream(),
                        details.path("history").valueStream())
                .map(Run::new)
                .sorted(Comparator.comparing(Run::start).reversed())
                .toList();
        var tab = page.tab("runs", "Runs")
                .table(table(runs))
                .output(runs.stream().flatMap(run -> run.output().stream()).findFirst());
        runs.stream()
                .limit(SPANS_MAX)
                .sorted(Comparator.comparing(Run::status).reversed())
                .forEach(run ->
                        tab.span(run.status(), run.status(), run.start(), run.time("endedAt", "last"), run.link()));
        details.path("history")
                .valueStream()
                .filter(entry -> entry.has("outcome"))
                .map(Run::new)
                .findFirst()
                .filter(run -> !List.of("succeeded", "killed").contains(run.status()))
                .ifPresent(run -> page.failure(
                        "Run of %s: %s".formatted(run.due(), run.text("message").orElseGet(() -> run.result())),
                        run.output()));
    }

    private static PageTable<Run> table(List<Run> runs) {
        return new PageTable<Run>("Runs", () -> runs, run -> run.text("taskId").orElseGet(run.json()::toString))
                .column("Scheduled for", run -> new Content().date(run.due()), Run::due)
                .column("Status", run -> new Content().status(run.status()), Run::status)
                .column("Result", run -> Content.of(run.result()))
                .column("Started", run -> run.missed() ? new Content() : new Content().time(run.start()), Run::start)
                .column(
                        "Duration",
                        run -> run.duration().map(new Content()::duration).orElseGet(Content::new),
                        run -> run.duration().orElse(Duration.ZERO))
                .column("Attempt", run -> Content.of(run.attempt()))
                .column("Run", Run::place)
                .column("Actions", Run::buttons)
                .whenEmpty("This job has not run yet.");
    }

    private record Run(JsonNode json) {
        boolean missed() {
            return json.has("missed");
        }

        String status() {
            return missed()
                    ? "missed"
                    : text("outcome").orElse("running").toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        Instant due() {
            return time("due", "first").orElseThrow();
        }

        Instant start() {
            return time("startedAt", "stagedAt", "endedAt").orElseGet(this::due);
        }

        Optional<Duration> duration() {
            return time("startedAt").flatMap(start -> time("endedAt").map(end -> Duration.between(start, end)));
        }

        String attempt() {
            return missed() ? "" : Integer.toString(json.path("attempt").asInt() + 1);
        }

        String result() {
            var exit = json.path("exit");
            if (exit.has("code")) {
                return "Exit code " + exit.path("code");
            }
            if (exit.has("signal")) {
                return "Signal " + exit.path("signal");
            }
            if (exit.path("outOfMemory").asBoolean()) {
                return "Out of memory";
            }
            int count = json.path("count").asInt();
            return (count > 1 ? count + " runs: " : "") + json.path("message").asText();
        }

        Optional<TaskOutput> output() {
            return text("agentId")
                    .filter(any -> !json.has("batchJob"))
                    .map(agent -> new TaskOutput(new TaskId(json.path("taskId").asText()), new AgentId(agent)));
        }

        Content link() {
            return text("batchJob")
                    .map(id -> new Content().workload(id, "batch", id))
                    .or(() -> output().map(task -> new Content().task("Task", task)))
                    .orElseGet(Content::new);
        }

        Content place() {
            return text("agentId")
                    .map(agent -> link().text("on").agent(text("host").orElse(agent), new AgentId(agent)))
                    .orElseGet(this::link);
        }

        Content buttons() {
            var buttons = new Content();
            output().ifPresent(buttons::logs);
            text("taskId").filter(any -> !json.has("outcome")).map(TaskId::new).ifPresent(buttons::kill);
            return buttons;
        }

        Optional<String> text(String field) {
            return json.optional(field).map(JsonNode::asText).filter(text -> !text.isEmpty());
        }

        /** Returns the first of these times that the run has. */
        Optional<Instant> time(String... fields) {
            return Stream.of(fields)
                    .flatMap(field -> text(field).stream())
                    .map(Instant::parse)
                    .findFirst();
        }
    }
}
