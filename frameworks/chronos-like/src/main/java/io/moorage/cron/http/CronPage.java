package io.moorage.cron.http;

import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.workload.Turn;
import io.moorage.workload.page.Button;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The console's page of a schedule. */
record CronPage(CronEngine engine, Turn turn, Job job) {
    private static final int SENTENCES_MAX = 12;
    private static final int SLOTS_MAX = 5;
    private static final int NODES_MAX = 100;

    static KindPage list() {
        return new KindPage(
                        "Cron jobs", "Commands that run on a schedule or after other jobs.", KindPage.Purpose.SCHEDULED)
                .address("jobs")
                .noun("job")
                .column("schedule", "Schedule")
                .column("parents", "Runs after")
                .column("lastResult", "Last result")
                .column("lastRunAt", "Last run")
                .column("nextRunAt", "Next run")
                .column("role", "Role")
                .rowButton(new Button("Run now", "run").labelled("Run ID now"))
                .selectedBy("schedule")
                .killingTasks("This run will not be retried.")
                .example("cron", "Cron job", """
                        moorage: 1
                        kind: job
                        id: nightly
                        schedule: "0 3 * * *"
                        command: date
                        mem: 32MiB
                        retries: 2
                        """);
    }

    Page build() {
        var explained = JobJson.explained(job, engine, turn);
        var details = explained.path(JobJson.EXPLAIN);
        var page = new Page(Content.of(explained.path("description").asText()))
                .buttons(buttons())
                .placing("run", "backfill", "cancel-backfill", "pause", "resume", "kill")
                .removal("Remove", "Running tasks will be killed, and the job and its history will be deleted.");
        var slots = job.nextSlots(SLOTS_MAX);
        // The first sentence describes the trigger, which the next runs show.
        details.path("sentences")
                .valueStream()
                .skip(slots.isEmpty() ? 0 : 1)
                .limit(SENTENCES_MAX)
                .forEach(sentence -> page.reason(sentence.asText()));
        addActivity(page);
        page.card("Overview")
                .definitionFacts()
                .fact(
                        "Results",
                        "%s succeeded, %s failed"
                                .formatted(explained.path("successCount"), explained.path("errorCount")));
        if (job.parents().isEmpty()) {
            var card = page.card("Next runs");
            slots.forEach(slot -> card.line(new Content().date(slot).text("·").time(slot)));
            if (slots.isEmpty()) {
                card.line(Content.of("No upcoming runs."));
            }
        }
        new RunTab(details).addTo(page);
        addDependencies(page);
        return page;
    }

    private Content buttons() {
        var buttons = new Content()
                .button(new Button("Run now", "run"))
                .button(new Button("Run with parameters", "run")
                        .asking("The values apply to this run only.", "Start run")
                        .input("parameters", "Environment variables", Button.Input.PAIRS, Optional.empty()));
        if (job.parents().isEmpty()) {
            buttons.button(new Button("Backfill", "backfill")
                    .asking(
                            "The job will run once for each scheduled time on these days, oldest first.",
                            "Start backfill")
                    .input("from", "First day", Button.Input.DATE, Optional.empty())
                    .input("to", "Last day", Button.Input.DATE, Optional.empty()));
        }
        buttons.edit("Edit", job.name().value());
        if (!job.finished()) {
            buttons.button(job.disabled() ? new Button("Resume", "resume") : new Button("Suspend", "pause"));
        }
        return buttons;
    }

    private void addActivity(Page page) {
        boolean queued = !engine.state().runs(job.name()).isEmpty();
        var buttons = new Content();
        if (!job.progress().backfills().isEmpty()) {
            buttons.button(new Button("Cancel backfill", "cancel-backfill"));
        }
        if (queued || !engine.state().instances(job.name()).isEmpty()) {
            buttons.button(new Button("Cancel runs", "kill")
                    .asking(
                            "Running tasks will be killed and waiting runs dropped. The schedule continues.",
                            "Cancel all runs"));
        }
        page.advice(buttons);
        if (queued) {
            page.waiting();
        }
    }

    private void addDependencies(Page page) {
        var found = connected();
        if (found.size() < 2) {
            return;
        }
        var tab = page.tab("dependencies", "Dependencies");
        if (found.size() > NODES_MAX) {
            tab.line(Content.of("Showing the nearest %d jobs. Open a job to see more around it.".formatted(NODES_MAX)));
        }
        var shown = found.stream()
                .limit(NODES_MAX)
                .sorted(Comparator.comparing(one -> one.name().value()))
                .toList();
        var names = shown.stream().map(Job::name).collect(Collectors.toSet());
        for (var one : shown) {
            var parents = new TreeMap<String, String>();
            one.parents().stream().filter(names::contains).map(JobName::value).forEach(name -> parents.put(name, ""));
            var name = one.name().value();
            tab.node(name, name, status(one), one.disabled() ? "suspended" : "", parents);
        }
    }

    private String status(Job one) {
        return switch (SummaryJson.condition(one, engine.state())) {
            case "idle" ->
                switch (SummaryJson.status(one)) {
                    case "success" -> "succeeded";
                    case "failure" -> "failed";
                    default -> "not run yet";
                };
            case "queued" -> "waiting";
            default -> "running";
        };
    }

    /** Returns the caller's jobs that are connected to this job, nearest first, stopping once there are too many. */
    private List<Job> connected() {
        var found = new ArrayList<>(List.of(job));
        var seen = new HashSet<>(List.of(job.name()));
        for (int i = 0; i < found.size() && found.size() <= NODES_MAX; i++) {
            var next = found.get(i);
            var neighbours = new ArrayList<>(next.parents());
            engine.state().children(next.name()).forEach(child -> neighbours.add(child.name()));
            for (var name : neighbours) {
                if (seen.add(name)) {
                    engine.state().job(turn.caller(), name).ifPresent(found::add);
                }
            }
        }
        return found;
    }
}
