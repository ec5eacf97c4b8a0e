package io.moorage.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.batch.Batches;
import io.moorage.cli.batch.Job;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.service.App;
import io.moorage.cli.service.PlacedTask;
import io.moorage.cli.service.Services;
import io.moorage.cli.service.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.KindClient;
import io.moorage.cli.workload.WorkloadReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "ps", description = "List apps, batch jobs and the workloads of plugins.")
final class PsVerb extends AskingVerb {
    @Option(
            names = {"-t", "--tasks"},
            description = "list the tasks of all frameworks")
    private boolean tasks;

    @Option(names = "--kind", paramLabel = "KIND", description = "list only the workloads of this kind")
    private Optional<String> kind = Optional.empty();

    PsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        if (kind.isPresent() && tasks) {
            throw FailedException.usage(
                    "Cannot combine --kind and --tasks.",
                    "Tasks have no kind.",
                    "List the tasks of a workload with 'moor describe ID'.");
        }
        var master = master();
        if (kind.isPresent()) {
            var workloads = KindClient.named(master, kind.get()).list();
            answer(withWorkloads(Json.object(), workloads));
            say(workloads.isEmpty() ? "No workloads of this kind exist.\n" : WorkloadReport.table(workloads));
            return ExitCode.OK;
        }
        var services = new Services(master);
        return tasks ? tasks(services) : all(services);
    }

    private ExitCode all(Services services) {
        var kinds = KindClient.all(services.master()).stream()
                .filter(client -> !client.hasOwnOutput())
                .toList();
        var others =
                kinds.stream().flatMap(client -> orWarn(client::list).stream()).toList();
        var batches = new Batches(services.master());
        // The caller may have access to nothing but a plugin's kind.
        List<Job> jobs = others.isEmpty() ? batches.jobs() : orWarn(batches::jobs);
        List<App> apps = others.isEmpty() ? services.apps() : orWarn(services::apps);
        var json = Json.object();
        var appsJson = json.putArray("apps");
        apps.forEach(app -> appsJson.add(app.json()));
        var jobsJson = json.putArray("jobs");
        jobs.forEach(job -> jobsJson.add(job.json()));
        answer(withWorkloads(json, others));
        if (apps.isEmpty() && jobs.isEmpty() && others.isEmpty()) {
            say("Nothing is running. Start a service or batch job with 'moor run FILE'.");
        }
        if (!apps.isEmpty()) {
            say((Object) apps(apps));
        }
        if (!jobs.isEmpty()) {
            say((Object) ((apps.isEmpty() ? "" : "\n") + BatchVerb.table(jobs)));
        }
        if (!others.isEmpty()) {
            say((Object) ((apps.isEmpty() && jobs.isEmpty() ? "" : "\n") + WorkloadReport.table(others)));
        }
        return ExitCode.OK;
    }

    private <T> List<T> orWarn(Supplier<List<T>> listing) {
        try {
            return listing.get();
        } catch (FailedException failed) {
            warn(failed.what() + " " + failed.why());
            return List.of();
        }
    }

    private static ObjectNode withWorkloads(ObjectNode json, List<WorkloadReport> workloads) {
        json.putArray("workloads")
                .addAll(workloads.stream().map(WorkloadReport::json).toList());
        return json;
    }

    private Table apps(List<App> list) {
        var table = new Table("APP", "STATE", "RUNNING", "HEALTH", "CPUS", "MEMORY", "CHANGED");
        for (App app : list) {
            table.row(
                    app.id(),
                    app.state(),
                    "%d/%d".formatted(app.running(), app.instances()),
                    app.checked() ? "%d/%d".formatted(app.healthy(), app.instances()) : "-",
                    Words.number(app.cpus()),
                    Words.mebibytes(app.memMib()),
                    Words.relative(app.version(), now()));
        }
        return table;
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
