package io.moorage.cli;

import io.moorage.cli.service.Lookup;
import io.moorage.cli.service.Services;
import java.util.List;

/**
 * The commands for one workload or task. {@link KindCommands} serves every kind; the other implementations keep the output
 * that commands without a kind have for apps, jobs and tasks.
 */
interface WorkloadCommands {
    /** Following a task takes a connection and a thread. */
    int LOG_TASKS_MAX = 50;

    int ERROR_LINES_MAX = 10;

    static WorkloadCommands find(AskingVerb verb, String id) {
        var master = verb.master();
        var services = new Services(master);
        return switch (new Lookup(services).find(id)) {
            case Lookup.Target.AWorkload(var workload) -> new KindCommands(verb, workload);
            case Lookup.Target.AnApp(var app) -> new AppCommands(verb, services, app);
            case Lookup.Target.AJob(var job) -> new CronCommands(verb, master, job);
            case Lookup.Target.ABatch(var job) -> new BatchCommands(verb, master, job);
            case Lookup.Target.ATask(var task) -> new TaskCommands.OfApp(verb, id, services, task);
            case Lookup.Target.AnotherTask(var task) -> new TaskCommands.OfFramework(verb, master, task);
        };
    }

    void describe();

    /** Returns the sandboxes whose output {@code moor logs} prints. */
    List<Sandbox> sandboxes();

    void remove(boolean purge);
}
