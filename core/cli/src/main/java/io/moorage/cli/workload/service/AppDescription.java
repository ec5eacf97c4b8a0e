package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.migration.plan.Origin;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import java.util.List;
import java.util.Optional;

/** The output of {@code moor describe} for an app. */
record AppDescription(Verb verb, Services services, App app) {
    private static final int EXITS_SHOWN_MAX = 5;

    void print() {
        var explanation = app.explanation();
        var exits = explanation.exits();
        List<String> stderr =
                exits.isEmpty() ? List.of() : services.sandbox(exits.getFirst()).errorLines();
        var discovery = services.discovery(app.id());
        var autoscale = app.json().has("autoscale")
                        || explanation.json().path("followsRequests").asBoolean()
                ? services.autoscaling(app.id())
                : Optional.<JsonNode>empty();
        var causes = Causes.of(services.master(), Services.KIND, app.id());

        var json = Json.object().<ObjectNode>set("app", app.json()).put("state", app.state());
        stderr.forEach(json.putArray("lastErrorLines")::add);
        discovery.ifPresent(found -> json.set("discovery", found));
        autoscale.ifPresent(found -> json.set("autoscale", found));
        verb.answer(causes.addTo(json));

        var health = app.checked() ? ", %d healthy".formatted(app.healthy()) : "";
        if (!explanation.unreadyTasks().isEmpty()) {
            health += ", %d not ready".formatted(explanation.unreadyTasks().size());
        }
        verb.say("%s: %s, %d of %d running%s"
                .formatted(app.id(), explanation.shown(app.state()), app.running(), app.instances(), health));
        definition();
        if (app.json().at("/container/docker").has("image")) {
            new ImageNotes(services.master(), app.id(), explanation.json()).describe(this::field);
        }
        explanation.deployment().ifPresent(open -> field("deployment", open.summary()));
        explanation
                .failedDeployment()
                .ifPresent(failed -> field(
                        "failed",
                        "version %s: %s"
                                .formatted(
                                        failed.path("version").asText(),
                                        failed.path("message").asText())));
        causes.before(explanation.sentencesBeside(causes).stream().skip(1).toList())
                .forEach(sentence -> field("reason", sentence));
        explanation.nextTryAt().ifPresent(at -> field("next retry", Words.relative(at, verb.now())));
        discovery.ifPresent(this::addresses);
        autoscale.ifPresent(state -> new ScalingDescription(verb, this::field).print(app, state));
        tasks();
        exits(exits, stderr);
    }

    private void definition() {
        boolean onlyImage = app.json().path("args").isEmpty()
                && app.json().path("cmd").asText("").isEmpty()
                && app.json().at("/container/docker").has("image");
        field(onlyImage ? "image" : "command", command().strip().replace("\n", "\n" + " ".repeat(14)));
        field(
                "resources",
                "%s per instance".formatted(TaskResources.of(app.json()).summary()));
        for (var volume : app.json().at("/container/volumes")) {
            if (volume.has("persistent")) {
                var size = Words.mebibytes(volume.at("/persistent/size").asDouble());
                field(
                        "volume",
                        "%s, %s per instance"
                                .formatted(volume.path("containerPath").asText(), size));
            }
        }
        Origin.of(app.json()).ifPresent(origin -> field("imported", "from " + origin.source()));
        var replaced = Words.relative(app.configVersion(), verb.now());
        field("changed", "%s; instances replaced %s".formatted(Words.relative(app.version(), verb.now()), replaced));
    }

    private String command() {
        String image =
                StoredImage.abbreviate(app.json().at("/container/docker/image").asText(""));
        String command = app.json().path("cmd").asText("");
        if (command.isEmpty() || "null".equals(command)) {
            command = String.join(" ", Json.texts(app.json().path("args")));
        }
        return image.isEmpty() ? command : command.isEmpty() ? image : "%s (in %s)".formatted(command, image);
    }

    private void addresses(JsonNode service) {
        var names = services.dnsNames(app.id());
        if (service.path("hiddenFromDns").asBoolean()) {
            field("DNS name", "none; a team's service needs 'publish', 'routes' or visibleTo: \"*\"");
        } else {
            field("DNS name", names.name().orElse("none"));
            names.shortenedSrvName().ifPresent(name -> field("SRV name", name));
        }
        names.warnings().forEach(verb::warn);
        PublishedAddresses.print(service, app.asleep(), this::field);
        ProxyRoutes.print(services.master(), service, this::field);
    }

    private void tasks() {
        var table = new Table("TASK", "STATE", "HEALTH", "HOST", "PORTS", "STARTED");
        var unready = app.explanation().unreadyTasks();
        for (Task task : app.tasks()) {
            var state = task.state() + (app.explanation().outdated(task) ? " (old)" : "");
            table.row(
                    task.name(),
                    state,
                    unready.contains(task.id()) ? "not ready" : task.health(),
                    task.host(),
                    task.ports(),
                    verb.ago(task.json().path("startedAt")));
        }
        verb.say((Object) (table.isEmpty() ? "" : "\n" + table));
    }

    private void exits(List<Explanation.Exit> exits, List<String> stderr) {
        var table = new Table("EXITED", "TASK", "RESULT", "HOST", "MESSAGE");
        for (var exit : exits.subList(0, Math.min(exits.size(), EXITS_SHOWN_MAX))) {
            var at = Words.relative(exit.at(), verb.now());
            table.row(at, Task.name(exit.taskId()), exit.how(), exit.host(), exit.message());
        }
        verb.say((Object) (table.isEmpty() ? "" : "\n" + table));
        if (!stderr.isEmpty()) {
            verb.say("\nLast lines of stderr from %s:"
                    .formatted(Task.name(exits.getFirst().taskId())));
            stderr.forEach(line -> verb.say("  " + line));
        } else if (!exits.isEmpty() && !verb.json()) {
            verb.say((Object) services.sandbox(exits.getFirst()).lastLines());
        }
    }

    private void field(String name, String value) {
        verb.say("  %-11s %s".formatted(name, value));
    }
}
