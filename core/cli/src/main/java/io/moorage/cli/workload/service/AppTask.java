package io.moorage.cli.workload.service;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.workload.kind.SingleTask;
import java.util.List;

/** The workload commands for one task of an app. */
record AppTask(Services services, Task task) implements SingleTask {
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
        return services.sandboxes(List.of(task)).getFirst();
    }

    @Override
    public void describe(Verb verb) {
        verb.say(
                "%s: %s%s".formatted(task.name(), task.state(), "-".equals(task.health()) ? "" : ", " + task.health()));
        verb.say("  id          " + id());
        verb.say("  app         " + task.appId());
        verb.say("  host        " + task.host() + (task.ports().isEmpty() ? "" : ", port " + task.ports()));
        verb.say("  placed      " + verb.ago(task.json().path("stagedAt")));
        verb.say("  started     " + verb.ago(task.json().path("startedAt")));
        printErrors(verb, task.json());
    }

    @Override
    public void explain(Verb verb, PlacementPrinter printer) {
        new AppWorkload(services, new App(Json.object().put("id", task.appId()))).explain(verb, printer);
    }

    @Override
    public boolean kill(Verb verb) {
        verb.answer(services.master()
                .delete(Services.path(task.appId()) + MasterClient.path("tasks", id()))
                .orFail("Cannot kill task '%s'.".formatted(id()), "List running tasks with 'moor ps --tasks'.")
                .json());
        verb.say("Stopping %s on %s; %s will start a replacement.".formatted(task.name(), task.host(), task.appId()));
        return true;
    }

    @Override
    public FailedException unsupported(String command) {
        return FailedException.refused(
                cannot(command),
                "It is a task of app '%s', and %s applies only to apps.".formatted(task.appId(), command),
                "Use 'moor %s %s' for the app, or 'moor kill %s' for this task."
                        .formatted(command, task.appId(), task.name()));
    }
}
