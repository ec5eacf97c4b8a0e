package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.ViewVerb;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.protocol.api.ViewApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "ps", description = "List services, cron jobs, batch jobs and the workloads of plugins, or past tasks.")
public final class PsVerb extends ViewVerb {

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
        if (tasks) {
            // A list of all tasks could exhaust a master's memory, so the client joins the kinds' lists.
            tasks(master());
            return ExitCode.OK;
        }
        var request =
                ApiRequest.of(ViewApi.VIEW_WORKLOADS).query("id", history.id()).query("kind", kind);
        return show(request, "Cannot list the workloads.");
    }

    private Optional<ObjectNode> ownTasks(KindClient served) {
        return json() ? served.output("tasks", "") : Optional.empty();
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
                .flatMap(served -> ownTasks(served)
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
