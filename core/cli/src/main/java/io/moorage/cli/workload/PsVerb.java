package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.cli.workload.service.Services;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "ps", description = "List apps, cron jobs, batch jobs and the workloads of plugins, or past tasks.")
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

    public PsVerb(Surroundings surroundings) {
        super(surroundings);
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
        var master = master();
        if (kind.isPresent()) {
            var workloads = KindClient.named(master, kind.get()).list();
            Listing.print(this, WorkloadReport.listings(workloads), "No workloads of this kind exist.");
        } else if (tasks) {
            tasks(master);
        } else {
            all(master);
        }
        return ExitCode.OK;
    }

    private void all(MasterClient master) {
        var resolver = new WorkloadResolver(master);
        Consumer<FailedException> warning = failed -> warn(failed.what() + " " + failed.why());
        var reports = resolver.listReports(KindClient.all(master, loading -> {}), warning);
        // The caller may have access to nothing but a plugin's kind.
        Consumer<FailedException> onFailure = failed -> {
            if (reports.isEmpty()) {
                throw failed;
            }
            warning.accept(failed);
        };
        var listings = new ArrayList<Listing>();
        for (var bundled : resolver.bundled()) {
            listings.add(bundled.list(now(), onFailure));
        }
        listings.addAll(WorkloadReport.listings(reports));
        Listing.print(this, listings, "Nothing is running. Start a service or batch job with 'moor run FILE'.");
        var reasons = json() ? List.<String>of() : Causes.ofWorkloads(master, "", REASONS_MAX);
        if (!reasons.isEmpty()) {
            say("\nNot ready:\n  " + String.join("\n  ", reasons));
        }
    }

    private void tasks(MasterClient master) {
        var ofApps = new Services(master).tasks();
        var appTable = new Table("TASK", "APP", "STATE", "HEALTH", "HOST", "PORTS", "STARTED");
        for (var task : ofApps) {
            var started = ago(task.json().path("startedAt"));
            appTable.row(task.name(), task.appId(), task.state(), task.health(), task.host(), task.ports(), started);
        }
        var known = ofApps.stream().map(Task::id).collect(Collectors.toSet());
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
        var apps = new Listing("tasks", ofApps.stream().map(Task::json).toList(), appTable);
        Listing.print(this, List.of(apps, new Listing("otherTasks", others, otherTable)), "No tasks are running.");
    }
}
