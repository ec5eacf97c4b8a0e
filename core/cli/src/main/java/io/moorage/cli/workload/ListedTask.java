package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.SingleTask;
import java.util.List;
import java.util.function.Consumer;

/** A task that its kind lists with its host and health. */
public record ListedTask(KindClient client, Task task) implements SingleTask {

    static List<ListedTask> all(List<KindClient> kinds, Consumer<FailedException> failed) {
        return kinds.stream()
                .flatMap(kind -> Listing.orEmpty(() -> kind.entries("tasks"), failed).stream()
                        .map(json -> new ListedTask(kind, new Task(json))))
                .toList();
    }

    /** Returns the tasks that this text is or abbreviates, from the plugins that respond. */
    static List<ListedTask> meantBy(List<KindClient> kinds, String text) {
        return kinds.stream()
                .flatMap(kind -> Listing.orEmpty(() -> kind.tasksStartingWith(text), ignored -> {}).stream()
                        .map(json -> new ListedTask(kind, new Task(json))))
                .filter(listed -> listed.task().isMeantBy(text))
                .toList();
    }

    public String workload() {
        return task.json().path("workload").asText();
    }

    @Override
    public String id() {
        return task.id();
    }

    @Override
    public String label() {
        return "task %s (on %s)".formatted(id(), task.host());
    }

    @Override
    public Sandbox sandbox() {
        return new Sandbox(
                client.master(),
                client.frameworkId(),
                id(),
                task.json().path("agentId").asText());
    }

    @Override
    public boolean kill(Verb verb) {
        return replace(verb, true);
    }

    @Override
    public boolean replace(Verb verb, boolean force) {
        verb.answer(client.replace(workload(), id(), force));
        verb.say("Stopping %s on %s; %s will start a replacement.".formatted(task.name(), task.host(), workload()));
        return true;
    }

    @Override
    public FailedException unsupported(String command) {
        return FailedException.refused(
                cannot(command),
                "It is a task of '%s', and %s applies only to workloads.".formatted(workload(), command),
                "Use 'moor %s %s' for the workload, or 'moor kill %s' for this task."
                        .formatted(command, workload(), task.name()));
    }
}
