package io.moorage.cli.workload;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.service.Services;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "ps", description = "List apps, cron jobs, batch jobs and the workloads of plugins.")
public final class PsVerb extends AskingVerb {
    private static final int REASONS_MAX = 10;

    @Option(
            names = {"-t", "--tasks"},
            description = "list the tasks of all frameworks")
    private boolean tasks;

    @Option(names = "--kind", paramLabel = "KIND", description = "list only the workloads of this kind")
    private Optional<String> kind = Optional.empty();

    public PsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        if (kind.isPresent() && tasks) {
            throw FailedException.usage(
                    "Cannot combine --kind and --tasks.",
                    "Tasks have no kind.",
                    "List the tasks of a workload with 'moor describe ID'.");
        }
        var master = master();
        if (kind.isPresent()) {
            var workloads = KindClient.named(master, kind.get()).list();
            return print(List.of(listing(workloads)), "No workloads of this kind exist.");
        }
        return tasks ? tasks(new Services(master)) : all(master);
    }

    private ExitCode all(MasterClient master) {
        var adapters = KindAdapter.all(this, master);
        Consumer<FailedException> warning = failed -> warn(failed.what() + " " + failed.why());
        var workloads = KindClient.all(master).stream()
                .filter(client -> !adapters.containsKey(client.name()))
                .flatMap(client -> KindAdapter.orEmpty(client::list, warning).stream())
                .toList();
        // The caller may have access to nothing but a plugin's kind.
        Consumer<FailedException> onFailure = failed -> {
            if (workloads.isEmpty()) {
                throw failed;
            }
            warning.accept(failed);
        };
        var sections = adapters.values().stream().flatMap(adapter -> adapter.list(onFailure).stream());
        print(
                Stream.concat(sections, Stream.of(listing(workloads))).toList(),
                "Nothing is running. Start a service or batch job with 'moor run FILE'.");
        var reasons = json() ? List.<String>of() : Causes.ofWorkloads(master, "", REASONS_MAX);
        if (!reasons.isEmpty()) {
            say("\nNot ready:");
            reasons.forEach(line -> say("  " + line));
        }
        return ExitCode.OK;
    }

    private static KindAdapter.Listing listing(List<WorkloadReport> workloads) {
        return new KindAdapter.Listing(
                "workloads", workloads.stream().map(WorkloadReport::json).toList(), WorkloadReport.table(workloads));
    }

    private ExitCode print(List<KindAdapter.Listing> sections, String ifEmpty) {
        var json = Json.object();
        sections.forEach(section -> json.putArray(section.field()).addAll(section.rows()));
        answer(json);
        var tables = sections.stream()
                .filter(section -> !section.rows().isEmpty())
                .map(section -> section.table().toString())
                .collect(Collectors.joining("\n"));
        say((Object) (tables.isEmpty() ? ifEmpty + "\n" : tables));
        return ExitCode.OK;
    }

    private ExitCode tasks(Services services) {
        var list = services.tasks();
        var known = list.stream().map(Task::id).collect(Collectors.toSet());
        var others = PlacedTask.live(services.master()).stream()
                .filter(task -> !known.contains(task.id()))
                .toList();
        var json = Json.object();
        var array = json.putArray("tasks");
        list.forEach(task -> array.add(task.json()));
        var otherArray = json.putArray("otherTasks");
        others.forEach(task -> otherArray.add(task.json()));
        answer(json);
        if (list.isEmpty() && others.isEmpty()) {
            say("No tasks are running.");
        }
        if (!list.isEmpty()) {
            say((Object) table(list));
        }
        if (!others.isEmpty()) {
            var table = new Table("TASK", "FRAMEWORK", "STATE", "HOST", "SINCE", "EXECUTOR");
            others.forEach(task -> table.row(
                    task.id(),
                    task.framework(),
                    task.state(),
                    task.host(),
                    ago(task.json().path("at")),
                    task.executorId().isEmpty() ? "-" : task.executorId()));
            say((Object) ((list.isEmpty() ? "" : "\n") + table));
        }
        return ExitCode.OK;
    }

    private Table table(List<Task> list) {
        var table = new Table("TASK", "APP", "STATE", "HEALTH", "HOST", "PORTS", "STARTED");
        for (Task task : list) {
            table.row(
                    task.name(),
                    task.appId(),
                    task.state(),
                    task.health(),
                    task.host(),
                    task.ports(),
                    ago(task.json().path("startedAt")));
        }
        return table;
    }
}
