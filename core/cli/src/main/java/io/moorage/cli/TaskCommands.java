package io.moorage.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.service.Lookup;
import io.moorage.cli.service.PlacedTask;
import io.moorage.cli.service.Services;
import io.moorage.cli.service.Task;
import java.util.List;
import java.util.Optional;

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
        public void remove(boolean purge) {
            throw Lookup.noApp(id, "rm", new Lookup.Target.ATask(task));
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
        public void remove(boolean purge) {
            throw Lookup.noApp(task.id(), "rm", new Lookup.Target.AnotherTask(task));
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
