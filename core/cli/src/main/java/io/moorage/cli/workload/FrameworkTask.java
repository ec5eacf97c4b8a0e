package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.cli.workload.kind.Workload;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/** A task of any framework, as the master reports it. */
public record FrameworkTask(MasterClient master, PlacedTask task) implements SingleTask {
    public static final int PAST_MAX = 20;

    /** Mesos' terminal states, and the outcomes of batch tasks and cron runs. */
    private static final Pattern ENDED =
            Pattern.compile("finished|succeeded|failed|killed|error|lost|dropped|gone|gone_by_operator|timed.out");

    /** Returns the tasks in the history whose IDs this text is or abbreviates, each with its latest launch. */
    static List<Workload> past(MasterClient master, String text) {
        var names = new HashSet<String>();
        return new PastTasks(master)
                .with("task", text).with("running", true).latest(PAST_MAX).stream()
                        .filter(run -> !text.isEmpty() && names.add(Task.name(run.id())))
                        .<Workload>map(run -> new FrameworkTask(master, PlacedTask.of(run)))
                        .toList();
    }

    @Override
    public String id() {
        return task.id();
    }

    @Override
    public String label() {
        return "task %s of framework %s".formatted(id(), task.framework());
    }

    @Override
    public Sandbox sandbox() {
        return new Sandbox(master, task.frameworkId(), id(), task.agentId());
    }

    @Override
    public boolean replace(Verb verb, boolean force) {
        if (ENDED.matcher(task.state()).matches()) {
            throw FailedException.refused(
                    "Cannot stop or replace task '%s'.".formatted(id()),
                    "The task has already ended, with the state '%s'.".formatted(task.state()),
                    "See how it ended with 'moor describe %s', or list the running tasks with 'moor ps --tasks'."
                            .formatted(id()));
        }
        // Most kinds begin a task's ID with that of its workload, which spares requests.
        var owner = KindClient.all(master, loading -> {}).stream()
                .filter(kind -> kind.frameworkId().equals(task.frameworkId()))
                .flatMap(kind -> kind.list().stream())
                .sorted(Comparator.comparing(workload ->
                        !id().startsWith(workload.id().replaceFirst("^/", "").replace('/', '_'))))
                .flatMap(workload -> workload.client().find(workload.id()).stream())
                .filter(workload ->
                        workload.json().path("tasks").findValuesAsText("id").contains(id()))
                .findFirst();
        owner.ifPresent(workload -> {
            verb.answer(workload.client().replace(workload.id(), id(), force));
            verb.say("%s %s. %s starts another task if it still needs one."
                    .formatted(force ? "Killing" : "Draining", id(), workload.label()));
        });
        return owner.isPresent();
    }

    @Override
    public boolean kill(Verb verb) {
        if (replace(verb, true)) {
            return true;
        }
        throw FailedException.refused(
                cannot("kill"),
                "The task belongs to framework '%s' and can only be killed by that framework's scheduler."
                        .formatted(task.framework()),
                "If it belongs to a workload, run 'moor kill' with the workload's ID.");
    }

    @Override
    public FailedException unsupported(String command) {
        return FailedException.refused(
                cannot(command),
                "Expected a workload, but found %s.".formatted(label()),
                "List the workloads with 'moor ps'.");
    }
}
