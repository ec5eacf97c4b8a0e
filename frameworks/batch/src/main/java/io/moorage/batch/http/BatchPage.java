package io.moorage.batch.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.WorkloadIds;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.workload.Turn;
import io.moorage.workload.page.Button;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import io.moorage.workload.page.Section;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The console's page of a job, a workflow or one of its steps. */
record BatchPage(BatchEngine engine, Turn turn, String id, List<Job> jobs) {
    static final String KIND = "batch";

    private static final int SENTENCES_MAX = 12;
    private static final int RELATED_MAX = 100;

    static KindPage list() {
        return new KindPage(
                        "Batch and workflows",
                        "Task arrays and workflows that run to completion.",
                        KindPage.Purpose.FINITE)
                .address("batches")
                .noun("job")
                .column("ready", "Succeeded")
                .column("running", "Running")
                .column("failed", "Failed")
                .column("role", "Role")
                .column("submittedAt", "Submitted")
                .sort("-submittedAt")
                .editing(
                        "In a workflow that has started, you can add steps, and change or remove those that have failed or not started.")
                .killingTasks("This counts as a failed attempt.")
                .example("batch", "Batch job", """
                        moorage: 1
                        kind: job
                        id: sweep
                        command: echo task $MOORAGE_INDEX
                        array: 10
                        concurrency: 4
                        mem: 32MiB
                        """)
                .example("workflow", "Workflow", """
                        moorage: 1
                        kind: workflow
                        id: pipeline
                        mem: 32MiB
                        steps:
                          build:
                            command: date > result
                            outputs: [result]
                          test:
                            after: [build]
                            array: 3
                            command: cat inputs/build/result
                          alert:
                            afterFailure: [test]
                            command: echo the tests failed
                        """)
                .example("stored", "Stored workflow", """
                        moorage: 1
                        kind: workflow
                        id: report
                        forgetAfter: 1d
                        parameters:
                          DAY: {}
                          FORMAT: csv
                        mem: 32MiB
                        steps:
                          load:
                            command: echo "$DAY" > rows
                            outputs: [rows]
                          render:
                            after: [load]
                            command: echo "$FORMAT"; cat inputs/load/rows
                        """);
    }

    Page build() {
        var summary = JobRoutes.summary(turn, id, jobs);
        boolean workflow = JobRoutes.isWorkflow(id, jobs);
        var line = Content.of(workflow ? "Workflow · submitted" : "Batch job · submitted")
                .time(jobs.getFirst().createdAt());
        time(summary, "endedAt").ifPresent(at -> line.text("· finished").time(at));
        var page = new Page(line).status(summary.path("state").asText());
        addControls(page, summary);
        jobs.stream()
                .flatMap(job -> JobJson.sentences(job, engine, turn.now()).stream()
                        .map(text -> workflow ? job.step().name() + ": " + text : text))
                .limit(SENTENCES_MAX)
                .forEach(sentence -> page.reason(sentence).waiting());
        page.card("Progress").line(progress(summary, jobs));
        var steps = summary.path("steps").valueStream().toList();
        if (workflow) {
            var tab = page.tab("steps", "Steps").table(stepTable(steps));
            steps.forEach(step -> addNode(tab, step, parentsOf(step)));
        }
        new TaskTab(jobs).addTo(page);
        addTimeline(page.tab("timeline", "Timeline"), workflow ? steps : List.of(summary));
        addDependencies(page, summary);
        return page;
    }

    private void addControls(Page page, JsonNode summary) {
        var whole = jobs.getFirst().submissionId();
        var state = summary.path("state").asText();
        var buttons = new Content();
        if (summary.path("failed").asInt() > 0) {
            buttons.button(new Button("Retry failed tasks", "retry"));
        }
        if (jobs.getFirst().definition().step().isPresent()
                && !List.of("succeeded", "removing").contains(state)) {
            buttons.edit("Correct steps", whole);
        }
        page.buttons(buttons.copy("Edit a copy", whole)).placing("retry", "rollback");
        var deletion = "The job and its results will be deleted.";
        if (!whole.equals(id)) {
            page.partOf("Workflow " + whole, whole);
        } else if (summary.has("endedAt")) {
            page.removal("Remove", deletion);
        } else {
            page.removal("Cancel", "Running tasks will be killed. " + deletion);
        }
    }

    static Content progress(JsonNode job) {
        return progress(job, List.of());
    }

    private static Content progress(JsonNode job, List<Job> members) {
        int tasks = job.path("tasks").asInt();
        int succeeded = job.path("succeeded").asInt();
        var segments = List.of(
                Map.entry("succeeded", succeeded),
                Map.entry("failed", job.path("failed").asInt()),
                Map.entry("skipped", job.path("skipped").asInt()),
                Map.entry("live", job.path("live").asInt()));
        int done = succeeded + job.path("failed").asInt() + job.path("skipped").asInt();
        var parts = new ArrayList<String>();
        parts.add(
                String.format(Locale.ROOT, "%,d of %,d %s", succeeded, tasks, done > succeeded ? "succeeded" : "done"));
        segments.stream()
                .skip(1)
                .filter(one -> one.getValue() > 0)
                .forEach(one -> parts.add(String.format(
                        Locale.ROOT, "%,d %s", one.getValue(), one.getKey().replace("live", "running"))));
        if (job.path("tasksPerSecond").asDouble() > 0) {
            parts.add(job.path("tasksPerSecond") + " per second");
        }
        var content = new Content().progress(String.join(", ", parts), done, tasks, segments);
        if (job.path("secondsLeft").asDouble() > 0) {
            var left =
                    Duration.ofSeconds((long) Math.ceil(job.path("secondsLeft").asDouble()));
            content.text("About").duration(left).text("left");
        }
        var retried =
                members.stream().flatMap(one -> one.firstStartedAt().stream()).toList();
        Stream.concat(retried.stream(), time(job, "startedAt").stream())
                .min(Comparator.naturalOrder())
                .flatMap(start -> time(job, "endedAt").map(end -> Duration.between(start, end)))
                .ifPresent(took -> content.text("Took")
                        .duration(took)
                        .text(retried.isEmpty() ? "" : "from its first attempt to its last"));
        return content;
    }

    private PageTable<JsonNode> stepTable(List<JsonNode> steps) {
        return new PageTable<JsonNode>("Steps", () -> steps, BatchPage::name)
                .column("Step", BatchPage::link, BatchPage::name)
                .column(
                        "Status",
                        step -> new Content().status(step.path("state").asText()),
                        step -> step.path("state").asText())
                .column("Progress", step -> progress(step, jobsOf(step)))
                .column("Runs", step -> Content.of(condition(step)))
                .column("Outputs", this::outputs)
                .column("Actions", BatchPage::rerun);
    }

    /** The outputs of an array are in the table of tasks. */
    private Content outputs(JsonNode step) {
        var cell = Content.of(String.join(", ", texts(step, "outputs")));
        TaskRoutes.rows(jobsOf(step).stream().filter(job -> job.tasks() == 1).toList())
                .flatMap(row -> TaskTab.savedOutputs(row).stream())
                .forEach(cell::outputs);
        return cell;
    }

    private List<Job> jobsOf(JsonNode step) {
        return jobs.stream()
                .filter(job -> job.id().equals(step.path("id").asText()))
                .toList();
    }

    private static Content rerun(JsonNode step) {
        return List.of("succeeded", "failed").contains(step.path("state").asText())
                ? new Content()
                        .button(new Button("Rerun", "retry")
                                .labelled("Rerun from " + name(step))
                                .argument("from", name(step))
                                .asking("This step and all steps that depend on it will run again.", "Rerun steps"))
                : new Content();
    }

    private static String condition(JsonNode step) {
        var after = texts(step, "after");
        return Stream.of(
                        clause(after, " and ", after.size() > 1 ? "if %s succeed" : "if %s succeeds"),
                        clause(texts(step, "afterFailure"), " or ", "if %s fails"),
                        clause(texts(step, "afterAlways"), " and ", "after %s, whatever the result"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
    }

    private static Optional<String> clause(List<String> steps, String separator, String pattern) {
        return steps.isEmpty() ? Optional.empty() : Optional.of(pattern.replace("%s", String.join(separator, steps)));
    }

    private static Map<String, String> parentsOf(JsonNode step) {
        var parents = new LinkedHashMap<String, String>();
        texts(step, "after").forEach(name -> parents.put(name, ""));
        texts(step, "afterFailure").forEach(name -> parents.put(name, "on failure"));
        texts(step, "afterAlways").forEach(name -> parents.put(name, "always"));
        return parents;
    }

    private void addTimeline(Section tab, List<JsonNode> summaries) {
        for (var job : summaries) {
            time(job, "startedAt")
                    .ifPresent(start ->
                            tab.span(name(job), job.path("state").asText(), start, time(job, "endedAt"), link(job)));
        }
        if (jobs.stream().allMatch(job -> job.startedAt().isEmpty())) {
            tab.line(Content.of("No task has started yet."));
        } else if (!JobRoutes.isWorkflow(id, jobs)) {
            tab.taskSpans(
                    jobs.getFirst().submissionId(),
                    WorkloadIds.flat(id) + ".",
                    jobs.getFirst().createdAt());
        }
    }

    private void addDependencies(Page page, JsonNode summary) {
        var after = jobs.getFirst().definition().after();
        var related = engine.state()
                .jobs(turn.caller())
                .filter(other ->
                        after.contains(other.id()) || other.definition().after().contains(id))
                .limit(RELATED_MAX)
                .toList();
        if (related.isEmpty()) {
            return;
        }
        var tab = page.tab("dependencies", "Dependencies");
        var parents = new LinkedHashMap<String, String>();
        for (var other : related) {
            var json = JobJson.summary(other, turn.now());
            if (after.contains(other.id())) {
                parents.put(name(json), "");
            }
            addNode(tab, json, after.contains(other.id()) ? Map.of() : Map.of(name(summary), ""));
        }
        addNode(tab, summary, parents);
    }

    private static void addNode(Section graph, JsonNode job, Map<String, String> parents) {
        graph.node(
                name(job),
                job.path("id").asText(),
                job.path("state").asText(),
                "%s/%s".formatted(job.path("succeeded"), job.path("tasks")),
                parents);
    }

    private static Content link(JsonNode job) {
        return new Content().workload(name(job), KIND, job.path("id").asText());
    }

    private static String name(JsonNode job) {
        return job.path(job.has("name") ? "name" : "id").asText();
    }

    private static List<String> texts(JsonNode json, String field) {
        return json.path(field).valueStream().map(JsonNode::asText).toList();
    }

    private static Optional<Instant> time(JsonNode json, String field) {
        return json.optional(field).map(at -> Instant.parse(at.asText()));
    }
}
