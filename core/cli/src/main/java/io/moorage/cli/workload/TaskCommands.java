package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.workload.service.App;
import io.moorage.cli.workload.service.Services;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands for a single task. */
final class TaskCommands {
    private TaskCommands() {}

    /** A task of an app, with the ID as the user wrote it. */
    record OfApp(Verb verb, String id, Services services, Task task) implements WorkloadCommands {
        @Override
        public void describe() {
            verb.say("%s: %s%s"
                    .formatted(task.name(), task.state(), "-".equals(task.health()) ? "" : ", " + task.health()));
            verb.say("  id          " + task.id());
            verb.say("  app         " + task.appId());
            verb.say("  host        " + task.host() + (task.ports().isEmpty() ? "" : ", port " + task.ports()));
            verb.say("  placed      " + verb.ago(task.json().path("stagedAt")));
            verb.say("  started     " + verb.ago(task.json().path("startedAt")));
            printErrors(verb, task.json(), sandboxes().getFirst());
        }

        @Override
        public List<Sandbox> sandboxes() {
            return List.of(new Sandbox(services.master(), services.frameworkId(), task.id(), Optional.empty()));
        }

        @Override
        public String label() {
            return "task %s (on %s)".formatted(task.id(), task.host());
        }

        @Override
        public Sandbox execTarget(Function<String, FailedException> noTask) {
            return sandboxes().getFirst();
        }

        @Override
        public void kill() {
            verb.answer(services.kill(task)
                    .orFail("Cannot kill task '%s'.".formatted(task.id()), "List running tasks with 'moor ps --tasks'.")
                    .json());
            verb.say("Stopping %s on %s; %s will start a replacement."
                    .formatted(task.name(), task.host(), task.appId()));
        }

        @Override
        public void explain(PlacementPrinter printer) {
            new AppCommands(verb, services, new App(Json.object().put("id", task.appId()))).explain(printer);
        }

        @Override
        public FailedException unsupported(String command) {
            return FailedException.refused(
                    "Cannot %s '%s'.".formatted(command, id),
                    "It is a task of app '%s', and %s applies only to apps.".formatted(task.appId(), command),
                    "Use 'moor %s %s' for the app, or 'moor kill %s' for this task."
                            .formatted(command, task.appId(), task.name()));
        }
    }

    /** A task of any framework, as the master reports it. */
    record OfFramework(Verb verb, MasterClient master, PlacedTask task) implements WorkloadCommands {
        @Override
        public void describe() {
            verb.say("%s: %s".formatted(task.id(), task.state()));
            verb.say("  framework   " + task.framework());
            verb.say("  agent       " + task.agentId());
            printErrors(verb, task.json(), sandboxes().getFirst());
        }

        @Override
        public List<Sandbox> sandboxes() {
            return List.of(new Sandbox(master, task.frameworkId(), task.id(), Optional.of(task.agentId())));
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
        public Sandbox execTarget(Function<String, FailedException> noTask) {
            return sandboxes().getFirst();
        }

        @Override
        public void kill() {
            throw FailedException.refused(
                    "Cannot kill '%s'.".formatted(id()),
                    "The task belongs to framework '%s' and can only be killed by that framework's scheduler."
                            .formatted(task.framework()),
                    "Use 'moor kill JOB' for a cron job or 'moor batch cancel ID' for a batch job.");
        }
    }

    /** Prints the end of stderr. The JSON output also has the task. */
    private static void printErrors(Verb verb, JsonNode task, Sandbox sandbox) {
        var stderr = sandbox.tail("stderr", WorkloadCommands.ERROR_LINES_MAX);
        var json = Json.object();
        json.set("task", task);
        stderr.forEach(json.putArray("lastErrorLines")::add);
        verb.answer(json);
        if (!stderr.isEmpty()) {
            verb.say("Last lines of stderr:");
            stderr.forEach(line -> verb.say("  " + line));
        }
    }
}
