package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.explain.causes.SecretWaits;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The workload commands for an app. */
record AppWorkload(Services services, App found) implements Deployable {
    @Override
    public String kind() {
        return Services.KIND;
    }

    @Override
    public String id() {
        return found.id();
    }

    @Override
    public String label() {
        return "app  " + id();
    }

    @Override
    public void describe(Verb verb) {
        new AppDescription(verb, services, current()).print();
    }

    @Override
    public List<Sandbox> sandboxes() {
        App app = current();
        // A task that is still starting may have no logs yet.
        var started = app.tasks().stream()
                .filter(task -> !task.state().matches("staging|starting"))
                .toList();
        if (!started.isEmpty()
                || (!app.tasks().isEmpty() && app.explanation().exits().isEmpty())) {
            return services.sandboxes(started.isEmpty() ? app.tasks() : started);
        }
        // The app's own list of exits leaves out the instances that were stopped for its sleep.
        var history = new PastTasks(services.master()).of(plugin(), id());
        var last = app.asleep() ? history.lastExit() : List.<TaskRun>of();
        if (!last.isEmpty()) {
            return last.stream().map(history::sandbox).toList();
        }
        return app.explanation().exits().stream()
                .findFirst()
                .map(exit -> List.of(services.sandbox(exit)))
                .orElseThrow(() -> FailedException.refused(
                        "No logs for '%s'.".formatted(id()),
                        "The app has no running or finished tasks.",
                        "Run 'moor explain %s' to see why it is waiting.".formatted(id())));
    }

    @Override
    public List<Sandbox> running() {
        return services.sandboxes(
                current().tasks().stream().filter(Task::running).toList());
    }

    @Override
    public void explain(Verb verb, PlacementPrinter printer) {
        App app = current();
        var json = Json.object().put("id", id()).put("state", app.state());
        json.set("explain", app.explanation().json());
        verb.say("%s: %s".formatted(id(), app.explanation().shown(app.state())));
        var causes = printer.causes(kind(), id(), json);
        printer.sentences(app.explanation().sentencesBeside(causes));
        var works = printer.work(kind(), id());
        works.forEach(work -> printer.secrets(new SecretWaits(services.master()).of(work), json));
        if (app.explanation().waiting() > 0) {
            Cluster.read(services.master()).neverFits(app.json()).ifPresent(never -> {
                json.put("neverFits", never);
                printer.sentences(List.of("Cannot be placed in the current cluster: " + never));
            });
            works.forEach(work -> {
                json.set("work", work.json());
                printer.offers(work, json);
            });
        }
        verb.answer(json);
    }

    @Override
    public boolean kill(Verb verb) {
        var killed = delete("tasks", "", "Cannot kill the tasks of '%s'.".formatted(id()));
        verb.answer(killed);
        verb.say("Stopping %s of %s; the app replaces killed tasks. To remove it: moor rm %s"
                .formatted(Words.count(killed.path("tasks").size(), "task"), id(), id()));
        return true;
    }

    @Override
    public void remove(Verb verb, boolean purge, boolean detach) {
        var volumes = new VolumeCommands(verb, services.master());
        boolean keepsData = found.json().has("residency") && !purge;
        // Only Moorage's own route can ask for the names of what is lost.
        boolean losesData = found.json().has("residency") && purge;
        verb.answer(
                losesData
                        ? KindClient.named(services.master(), "service").purge(verb, id())
                        : delete("", "?wipe=false", cannot("rm")));
        int stopping = found.running() + found.staged();
        verb.say("Removed %s%s.".formatted(id(), stopping == 0 ? "" : "; stopping " + Words.count(stopping, "task")));
        if (keepsData) {
            volumes.reportKept(id());
        }
        new ImageNotes(services.master(), id(), found.explanation().json())
                .afterRemoval()
                .forEach(line -> verb.say(line));
    }

    @Override
    public void scale(Verb verb, Optional<String> component, int count, ChangeOptions options)
            throws InterruptedException {
        if (component.filter(name -> !name.equals("instances")).isPresent()) {
            throw FailedException.refused(
                    cannot("scale"),
                    "An app has no component '%s'.".formatted(component.orElseThrow()),
                    "Specify only the number.");
        }
        change(verb, options, () -> {
            check("scale", services.update(id(), Json.object().put("instances", count), options.force()));
            return "Scaled %s from %d to %d.".formatted(id(), found.instances(), count);
        });
    }

    @Override
    public Answer restart(boolean force) {
        return services.master().post(Services.path(id()) + "/restart" + Services.force(force), Optional.empty());
    }

    @Override
    public void change(Verb verb, ChangeOptions options, Supplier<String> request) throws InterruptedException {
        try (var follower = new AppFollower(services, id(), options.timeout(), verb::say)) {
            verb.say(request.get());
            App after = options.detach() ? current() : follower.await();
            verb.answer(after.json());
            if (!options.detach()) {
                verb.say(after.onHold().orElse(after.runningLine() + "."));
            }
        }
    }

    private App current() {
        return services.app(id()).orElse(found);
    }

    private JsonNode delete(String subresource, String query, String failure) {
        return services.master()
                .delete(Services.path(id()) + MasterClient.path(subresource) + query)
                .orFail(failure, "Inspect the app with 'moor describe %s'.".formatted(id()))
                .json();
    }
}
