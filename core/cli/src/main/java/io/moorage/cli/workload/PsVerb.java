package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "ps", description = "List services, cron jobs, batch jobs and the workloads of plugins, or past tasks.")
public final class PsVerb extends AskingVerb {
    private static final int REASONS_MAX = 10;

    @Option(
            names = {"-t", "--tasks"},
            description = "list the tasks of all frameworks")
    private boolean tasks;

    @Option(names = "--kind", paramLabel = "KIND", description = "list only the workloads of this kind")
    private Optional<String> kind = Optional.empty();

    @Mixin
    private HistoryOptions history = new HistoryOptions();

    public PsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (history.requested()) {
            if (tasks) {
                throw FailedException.usage(
                        "Cannot combine --history and --tasks.",
                        "--tasks lists the tasks that are running.",
                        "Choose one of them.");
            }
            history.print(this, kind);
            return ExitCode.OK;
        }
        if (kind.isPresent() && tasks) {
            throw FailedException.usage(
                    "Cannot combine --kind and --tasks.",
                    "Tasks have no kind.",
                    "List the tasks of a workload with 'moor describe ID'.");
        }
        if (history.id().isPresent() && (tasks || kind.isPresent())) {
            throw FailedException.usage(
                    "Cannot combine an ID with --tasks or --kind.",
                    "The ID selects one workload with its parts.",
                    "List its tasks with 'moor describe ID'.");
        }
        var master = master();
        if (history.id().isPresent()) {
            withParts(master, history.id().get());
        } else if (kind.isPresent()) {
            var workloads = KindClient.named(master, kind.get()).list();
            Listing.print(this, WorkloadReport.listings(workloads, now()), "No workloads of this kind exist.");
        } else if (tasks) {
            tasks(master);
        } else {
            all(master);
        }
        return ExitCode.OK;
    }

    private void withParts(MasterClient master, String id) {
        var found = new WorkloadResolver(master).find(id);
        if (!(found instanceof WorkloadReport owner)) {
            throw FailedException.usage(
                    "Cannot list '%s'.".formatted(id),
                    "It is a task, not a workload.",
                    "Use 'moor describe %s'.".formatted(id));
        }
        var rows = owner.client().list().stream()
                .filter(row -> row.id().equals(owner.id()))
                .toList();
        var listings = new ArrayList<>(WorkloadReport.listings(rows, now()));
        // The common table lists the children itself.
        if (rows.stream().anyMatch(row -> row.json().has("columns"))) {
            var parts = new Table("PART", "STATE", "READY", "MESSAGE");
            owner.json()
                    .path("children")
                    .forEach(child -> parts.row(
                            child.path("kind").asText() + ":" + child.path("id").asText(),
                            child.path("state").asText().toLowerCase(Locale.ROOT),
                            child.path("ready").asInt() + "/"
                                    + child.path("desired").asInt(),
                            child.path("message").asText()));
            listings.add(new Listing("workloads", List.of(), parts));
        }
        Listing.print(this, listings, "It is not listed. Inspect it with 'moor describe %s'.".formatted(id));
    }

    private void all(MasterClient master) {
        var failures = new ArrayList<FailedException>();
        var outputs = new ArrayList<Listing>();
        var reports = new ArrayList<WorkloadReport>();
        for (var served : KindClient.all(master, failures::add)) {
            try {
                ownOutput(served, "ps")
                        .ifPresentOrElse(
                                own -> outputs.addAll(Listing.ofOutput(own)), () -> reports.addAll(served.list()));
            } catch (FailedException failed) {
                failures.add(failed);
            }
        }
        var listings = new ArrayList<>(outputs);
        listings.addAll(WorkloadReport.listings(reports, now()));
        if (!failures.isEmpty()
                && listings.stream().allMatch(listing -> listing.rows().isEmpty())) {
            throw failures.getFirst();
        }
        failures.forEach(failed -> warn(failed.what() + " " + failed.why()));
        Listing.print(this, listings, "Nothing is running. Start a service or batch job with 'moor run FILE'.");
        var reasons = json() ? List.<String>of() : Causes.ofWorkloads(master, "", REASONS_MAX);
        if (!reasons.isEmpty()) {
            say("\nNot ready:\n  " + String.join("\n  ", reasons));
        }
    }

    private Optional<ObjectNode> ownOutput(KindClient served, String command) {
        return json() ? served.output(command, "") : Optional.empty();
    }

    private void tasks(MasterClient master) {
        var listed = ListedTask.all(
                KindClient.all(master, loading -> {}), failed -> warn(failed.what() + " " + failed.why()));
        var table = new Table("TASK", "WORKLOAD", "STATE", "HEALTH", "HOST", "PORTS", "STARTED");
        for (var one : listed) {
            var task = one.task();
            var started = ago(task.json().path("startedAt"));
            table.row(task.name(), one.workload(), task.state(), task.health(), task.host(), task.ports(), started);
        }
        var rows = listed.stream()
                .map(ListedTask::client)
                .distinct()
                .flatMap(served -> ownOutput(served, "tasks")
                        .map(own -> own.path("tasks").valueStream())
                        .orElseGet(() -> listed.stream()
                                .filter(one -> one.client().equals(served))
                                .map(one -> one.task().json())))
                .toList();
        var known = listed.stream().map(ListedTask::id).collect(Collectors.toSet());
        var others = new ArrayList<JsonNode>();
        var otherTable = new Table("TASK", "FRAMEWORK", "STATE", "HOST", "SINCE", "EXECUTOR");
        var live = PlacedTask.live(master).stream()
                .filter(task -> !known.contains(task.id()))
                .toList();
        var starts = live.isEmpty() || json() ? Map.<List<String>, Instant>of() : new PastTasks(master).starts();
        for (var task : live) {
            others.add(task.json());
            // The latest update may only have the result of a check.
            var since = Optional.ofNullable(starts.get(List.of(task.frameworkId(), task.id())))
                    .filter(start -> task.state().equals("running"))
                    .map(Instant::toString)
                    .orElse(task.at());
            otherTable.row(
                    task.id(),
                    task.framework(),
                    task.state(),
                    task.host(),
                    Words.relative(since, now()),
                    task.executorId());
        }
        Listing.print(
                this,
                List.of(new Listing("tasks", rows, table), new Listing("otherTasks", others, otherTable)),
                "No tasks are running.");
    }
}
