package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.explain.causes.SecretWaits;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.workload.service.App;
import io.moorage.cli.workload.service.AppDetails;
import io.moorage.cli.workload.service.Cluster;
import io.moorage.cli.workload.service.Explanation.Exit;
import io.moorage.cli.workload.service.Following;
import io.moorage.cli.workload.service.Services;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The commands for an app. */
public record AppCommands(Verb verb, Services services, App found) implements WorkloadCommands {
    private static final int EXITS_SHOWN_MAX = 5;

    @Override
    public void describe() {
        App app = services.app(found.id()).orElse(found);
        List<Exit> exits = app.explanation().exits();
        List<String> stderr =
                exits.isEmpty() ? List.of() : sandbox(exits.getFirst()).tail("stderr", ERROR_LINES_MAX);
        ObjectNode json = Json.object();
        json.set("app", app.json());
        json.put("state", app.state());
        stderr.forEach(json.putArray("lastErrorLines")::add);
        var details = AppDetails.fetch(services.master(), app);
        details.addTo(json);
        var causes = Causes.of(services.master(), Services.KIND, app.id());
        verb.answer(causes.addTo(json));
        verb.say("%s: %s, %d of %d running%s"
                .formatted(
                        app.id(),
                        app.state(),
                        app.running(),
                        app.instances(),
                        app.checked() ? ", %d healthy".formatted(app.healthy()) : ""));
        verb.say("  command     " + command(app));
        verb.say("  resources   %s per instance"
                .formatted(TaskResources.of(app.json()).summary()));
        app.json()
                .at("/container/volumes")
                .valueStream()
                .filter(volume -> volume.has("persistent"))
                .forEach(volume -> verb.say("  volume      %s, %s per instance"
                        .formatted(
                                volume.path("containerPath").asText(),
                                Words.mebibytes(volume.at("/persistent/size").asDouble()))));
        verb.say("  changed     %s; instances replaced %s"
                .formatted(Words.relative(app.version(), verb.now()), Words.relative(app.configVersion(), verb.now())));
        app.explanation().deployment().ifPresent(open -> verb.say("  deployment  " + open.summary()));
        app.explanation()
                .failedDeployment()
                .ifPresent(failed -> verb.say("  failed      version %s: %s"
                        .formatted(
                                failed.path("version").asText(),
                                failed.path("message").asText())));
        causes.before(app.explanation().sentencesBeside(causes).stream().skip(1).toList())
                .forEach(sentence -> verb.say("  reason      " + sentence));
        app.explanation().nextTryAt().ifPresent(at -> verb.say("  next retry  " + Words.relative(at, verb.now())));
        details.lines(app, verb.now()).forEach(verb::say);
        tasks(app);
        exits(exits, stderr);
    }

    @Override
    public List<Sandbox> sandboxes() {
        App app = services.app(found.id()).orElse(found);
        List<Sandbox> sandboxes = app.tasks().stream()
                .map(task -> new Sandbox(services.master(), services.frameworkId(), task.id(), Optional.empty()))
                .toList();
        if (!sandboxes.isEmpty()) {
            return sandboxes;
        }
        return app.explanation().exits().stream()
                .findFirst()
                .map(exit -> List.of(sandbox(exit)))
                .orElseThrow(() -> FailedException.refused(
                        "No logs for '%s'.".formatted(app.id()),
                        "The app has no running or finished tasks.",
                        "Run 'moor explain %s' to see why it is waiting.".formatted(app.id())));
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
    public App app(String command) {
        return found;
    }

    @Override
    public Sandbox execTarget(Function<String, FailedException> noTask) {
        var running = services.tasks().stream()
                .filter(task -> task.appId().equals(id())
                        && task.json().path("state").asText().equals("TASK_RUNNING"))
                .map(Task::id)
                .sorted()
                .toList();
        if (running.isEmpty()) {
            throw noTask.apply("The app has no running task.");
        }
        if (running.size() > 1) {
            verb.warn("'%s' has %d running tasks; using '%s'.".formatted(id(), running.size(), running.getFirst()));
        }
        return new Sandbox(services.master(), services.frameworkId(), running.getFirst(), Optional.empty());
    }

    @Override
    public void kill() {
        Answer answer = services.killAll(id())
                .orFail(
                        "Cannot kill the tasks of '%s'.".formatted(id()),
                        "Inspect the app with 'moor describe %s'.".formatted(id()));
        verb.answer(answer.json());
        verb.say("Stopping %s of %s; the app replaces killed tasks. To remove it: moor rm %s"
                .formatted(Words.count(answer.json().path("tasks").size(), "task"), id(), id()));
    }

    @Override
    public void explain(PlacementPrinter printer) {
        App app = services.app(id()).orElse(new App(Json.object()));
        var json = Json.object().put("id", id()).put("state", app.state());
        json.set("explain", app.explanation().json());
        verb.say("%s: %s".formatted(id(), app.state()));
        var causes = printer.causes(Services.KIND, id(), json);
        printer.sentences(app.explanation().sentencesBeside(causes));
        var works = printer.work(Services.KIND, id());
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
    public void scale(Optional<String> component, int count, ChangeOptions options) throws InterruptedException {
        if (component.filter(name -> !name.equals("instances")).isPresent()) {
            throw FailedException.refused(
                    "Cannot scale '%s'.".formatted(id()),
                    "An app has no component '%s'.".formatted(component.orElseThrow()),
                    "Specify only the number.");
        }
        change(
                "scale",
                options,
                () -> services.update(id(), Json.object().put("instances", count), options.force()),
                () -> "Scaled %s from %d to %d.".formatted(id(), found.instances(), count));
    }

    /** Sends a request that starts a deployment, prints the message and follows the deployment. */
    public void change(String command, ChangeOptions options, Supplier<Answer> request, Supplier<String> message)
            throws InterruptedException {
        try (var following = Following.of(services.master(), id(), verb::say)) {
            Answer answer = request.get();
            answer.orFail(
                    "Cannot %s '%s'.".formatted(command, id()),
                    answer.conflict()
                            ? "Wait for the current deployment ('moor describe %s'), or override it with --force."
                                    .formatted(id())
                            : "Inspect the app with 'moor describe %s'.".formatted(id()));
            verb.say(message.get());
            App after = options.detach() ? services.app(id()).orElse(found) : following.until(id(), options.timeout());
            verb.answer(after.json());
            if (!options.detach()) {
                verb.say(after.onHold()
                        .orElseGet(() -> "%s is running: %d of %s."
                                .formatted(after.id(), after.running(), Words.count(after.instances(), "instance"))));
            }
        }
    }

    @Override
    public void remove(boolean purge) {
        var volumes = new VolumeCommands(verb, services.master());
        if (found.json().has("residency") && !purge) {
            volumes.requireRetention(id());
        }
        Answer answer = services.remove(found.id(), purge)
                .orFail(
                        "Cannot remove '%s'.".formatted(found.id()),
                        "Inspect the app with 'moor describe %s'.".formatted(found.id()));
        verb.answer(answer.json());
        int stopping = found.running() + found.staged();
        verb.say("Removed %s%s."
                .formatted(found.id(), stopping == 0 ? "" : "; stopping " + Words.count(stopping, "task")));
        if (found.json().has("residency") && !purge) {
            volumes.reportKept(id());
        }
    }

    private Sandbox sandbox(Exit exit) {
        return new Sandbox(services.master(), services.frameworkId(), exit.taskId(), Optional.of(exit.agentId()));
    }

    private void tasks(App app) {
        var tasks = app.tasks();
        if (tasks.isEmpty()) {
            return;
        }
        var table = new Table("TASK", "STATE", "HEALTH", "HOST", "PORTS", "STARTED");
        for (Task task : tasks) {
            table.row(
                    task.name(),
                    task.state() + (app.explanation().outdated(task) ? " (old)" : ""),
                    task.health(),
                    task.host(),
                    task.ports(),
                    verb.ago(task.json().path("startedAt")));
        }
        verb.say("");
        verb.say((Object) table);
    }

    private void exits(List<Exit> exits, List<String> stderr) {
        if (exits.isEmpty()) {
            return;
        }
        var table = new Table("EXITED", "TASK", "RESULT", "HOST", "MESSAGE");
        exits.stream()
                .limit(EXITS_SHOWN_MAX)
                .forEach(exit -> table.row(
                        Words.relative(exit.at(), verb.now()),
                        Task.name(exit.taskId()),
                        exit.how(),
                        exit.host(),
                        exit.message()));
        verb.say("");
        verb.say((Object) table);
        if (!stderr.isEmpty()) {
            verb.say("");
            verb.say("Last lines of stderr from %s:"
                    .formatted(Task.name(exits.getFirst().taskId())));
            stderr.forEach(line -> verb.say("  " + line));
        }
    }

    private static String command(App app) {
        String image = app.json().path("container").path("docker").path("image").asText("");
        String command = app.json().path("cmd").asText("");
        if (command.isEmpty() || "null".equals(command)) {
            command = String.join(
                    " ",
                    Json.elements(app.json().path("args")).stream()
                            .map(argument -> argument.asText())
                            .toList());
        }
        return image.isEmpty() ? command : command.isEmpty() ? image : "%s (in %s)".formatted(command, image);
    }
}
