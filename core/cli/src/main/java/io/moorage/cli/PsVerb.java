package io.moorage.cli;

import io.moorage.cli.batch.Batches;
import io.moorage.cli.batch.Job;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.service.App;
import io.moorage.cli.service.PlacedTask;
import io.moorage.cli.service.Services;
import io.moorage.cli.service.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "ps", description = "List apps and batch jobs.")
final class PsVerb extends AskingVerb {
    @Option(
            names = {"-t", "--tasks"},
            description = "list the tasks of all frameworks")
    private boolean tasks;

    PsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        var master = master();
        var services = new Services(master);
        return tasks ? tasks(services) : all(services, new Batches(master).jobs());
    }

    private ExitCode all(Services services, List<Job> jobs) {
        var apps = services.apps();
        var json = Json.object();
        var appsJson = json.putArray("apps");
        apps.forEach(app -> appsJson.add(app.json()));
        var jobsJson = json.putArray("jobs");
        jobs.forEach(job -> jobsJson.add(job.json()));
        answer(json);
        if (apps.isEmpty() && jobs.isEmpty()) {
            say("Nothing is running. Start a service or batch job with 'moor run FILE'.");
        }
        if (!apps.isEmpty()) {
            say((Object) apps(apps));
        }
        if (!jobs.isEmpty()) {
            say((Object) ((apps.isEmpty() ? "" : "\n") + BatchVerb.table(jobs)));
        }
        return ExitCode.OK;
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
