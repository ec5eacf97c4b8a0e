package io.moorage.cli.service;

import io.moorage.cli.batch.Batches;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.cron.Jobs;
import io.moorage.cli.workload.KindClient;
import io.moorage.cli.workload.WorkloadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds what an ID argument means: an app or a task of one, in full or as much of it as no other has; a job, a batch job or any other
 * framework's task in full.
 */
public final class Lookup {
    private static final int LISTED_MAX = 10;

    /** What an ID argument means. */
    public sealed interface Target {
        record AnApp(App app) implements Target {}

        record ATask(Task task) implements Target {}

        record AJob(io.moorage.cli.cron.Job job) implements Target {}

        record ABatch(io.moorage.cli.batch.Job job) implements Target {}

        /** A workload that was found through the workload API. */
        record AWorkload(WorkloadReport workload) implements Target {}

        /** Of any framework; of that of services one that has ended. */
        record AnotherTask(PlacedTask task) implements Target {}
    }

    private final Services services;

    public Lookup(Services services) {
        this.services = services;
    }

    public Target find(String id) {
        var unavailable = new ArrayList<FailedException>();
        var workloads = KindClient.search(services.master(), id, unavailable::add);
        if (workloads.size() == 1 && id.startsWith(workloads.getFirst().kind().reference(""))) {
            return new Target.AWorkload(workloads.getFirst());
        }
        boolean serves = workloads.isEmpty() ? services.present() : services.accessible();
        List<App> apps = serves ? services.apps() : List.of();
        List<Task> tasks = serves ? services.tasks() : List.of();
        var exact = new ArrayList<Target>();
        apps.stream().filter(app -> app.id().equals(absolute(id))).forEach(app -> exact.add(new Target.AnApp(app)));
        tasks.stream().filter(task -> task.id().equals(id)).forEach(task -> exact.add(new Target.ATask(task)));
        workloads.forEach(found -> exact.add(new Target.AWorkload(found)));
        others(id, !exact.isEmpty(), exact);
        if (!exact.isEmpty()) {
            return only(id, exact);
        }
        var close = new ArrayList<Target>();
        apps.stream().filter(app -> app.id().endsWith(absolute(id))).forEach(app -> close.add(new Target.AnApp(app)));
        tasks.stream().filter(task -> task.isMeantBy(id)).forEach(task -> close.add(new Target.ATask(task)));
        // A partial app ID could be the full ID of a workload whose plugin is unavailable.
        if (!unavailable.isEmpty() && close.stream().noneMatch(Target.ATask.class::isInstance)) {
            throw unavailable.getFirst();
        }
        if (close.isEmpty()) {
            throw unknown(id, apps);
        }
        return only(id, close);
    }

    private void others(String id, boolean isService, List<Target> found) {
        if (id.contains("/")) {
            return;
        }
        var master = services.master();
        var jobs = new Jobs(master);
        jobs.find(id).ifPresent(job -> found.add(new Target.AJob(job)));
        var batches = new Batches(master);
        batches.find(id).ifPresent(job -> found.add(new Target.ABatch(job)));
        if (!isService && found.isEmpty()) {
            PlacedTask.find(master, id)
                    .or(() -> ofJob(jobs, id))
                    .or(() -> ofBatch(batches, id))
                    .ifPresent(task -> found.add(new Target.AnotherTask(task)));
        }
    }

    /** The master forgets with its death what had ended; the frameworks do not. */
    private static Optional<PlacedTask> ofJob(Jobs jobs, String taskId) {
        return Jobs.nameIn(taskId)
                .flatMap(jobs::find)
                .flatMap(job -> job.run(taskId)
                        .map(run -> PlacedTask.ended(taskId, job.frameworkId(), run.agentId(), run.how())));
    }

    private static Optional<PlacedTask> ofBatch(Batches batches, String taskId) {
        return batches.resultOf(taskId)
                .map(result -> PlacedTask.ended(
                        taskId,
                        batches.frameworkId(),
                        result.path("agentId").asText(),
                        result.path("state").asText()));
    }

    /** The id of an app, or of that of a task. */
    public String appId(String id) {
        return switch (find(id)) {
            case Target.AnApp found -> found.app().id();
            case Target.ATask found -> found.task().appId();
            case Target.AWorkload other -> throw noApp(id, "explain", other);
            case Target.AJob other -> throw noApp(id, "explain", other);
            case Target.ABatch other -> throw noApp(id, "explain", other);
            case Target.AnotherTask other -> throw noApp(id, "explain", other);
        };
    }

    /** Returns the app, for a command that applies only to apps. */
    public static App app(Target target, String id, String verb) {
        if (target instanceof Target.AnApp found) {
            return found.app();
        }
        throw noApp(id, verb, target);
    }

    public static FailedException noApp(String id, String verb, Target target) {
        if (target instanceof Target.ATask found) {
            return FailedException.refused(
                    "Cannot %s '%s'.".formatted(verb, id),
                    "It is a task of app '%s', and %s applies only to apps."
                            .formatted(found.task().appId(), verb),
                    "Use 'moor %s %s' for the app, or 'moor kill %s' for this task."
                            .formatted(verb, found.task().appId(), found.task().name()));
        }
        return FailedException.refused(
                "Cannot %s '%s'.".formatted(verb, id),
                "Expected an app, but found %s.".formatted(describe(target)),
                switch (target) {
                    case Target.AJob job -> "Run 'moor jobs %s --help' for the available actions.".formatted(id);
                    case Target.ABatch batch -> "Run 'moor batch --help' for the available actions.";
                    default -> "List the apps with 'moor ps'.";
                });
    }

    private static Target only(String id, List<Target> candidates) {
        if (candidates.size() == 1) {
            return candidates.getFirst();
        }
        String list =
                candidates.stream().limit(LISTED_MAX).map(Lookup::describe).collect(Collectors.joining("\n"));
        int more = candidates.size() - LISTED_MAX;
        throw FailedException.refused(
                "'%s' is ambiguous: %d matches.".formatted(id, candidates.size()),
                list + (more > 0 ? "\nand %d more".formatted(more) : ""),
                "Use a longer, unique ID, or KIND:ID. Prefix an app ID with '/', or use 'moor jobs' or 'moor batch' to select a job.");
    }

    private static String describe(Target target) {
        return switch (target) {
            case Target.AnApp found -> "app  " + found.app().id();
            case Target.ATask found ->
                "task %s (on %s)".formatted(found.task().id(), found.task().host());
            case Target.AWorkload found -> found.workload().reference();
            case Target.AJob found -> "job  " + found.job().name();
            case Target.ABatch found -> "batch job  " + found.job().id();
            case Target.AnotherTask found ->
                "task %s of framework %s"
                        .formatted(found.task().id(), found.task().framework());
        };
    }

    private static FailedException unknown(String id, List<App> apps) {
        String known = apps.stream().limit(LISTED_MAX).map(App::id).collect(Collectors.joining(", "));
        return FailedException.refused(
                "'%s' not found.".formatted(id),
                apps.isEmpty()
                        ? "No app, cron job, batch job or task has this ID."
                        : "No app, cron job, batch job or task has this ID. Apps: %s%s."
                                .formatted(known, apps.size() > LISTED_MAX ? ", and more" : ""),
                "List apps and batch jobs with 'moor ps', cron jobs with 'moor jobs', and tasks with 'moor ps --tasks'.");
    }

    private static String absolute(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }
}
