package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.engine.Explanation;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.page.Button;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import io.moorage.workload.page.TaskOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The console's page of an app or pod. */
record ServicePage(ServiceEngine engine, App app, Instant now) {
    private static final Duration RECENT_EXIT = Duration.ofMinutes(5);

    static KindPage services() {
        return list().address("services")
                .noun("service")
                .killingTasks("The service will start a replacement.")
                .rebalancing()
                .example("service", "Service", """
                        moorage: 1
                        kind: service
                        id: hello
                        command: |
                          while true; do
                            date
                            sleep 5
                          done
                        mem: 32MiB
                        instances: 1
                        """);
    }

    static KindPage pods() {
        return list().address("pods")
                .noun("pod")
                .selectedBy("containers")
                .killingTasks("All containers of this instance will be killed and replaced.")
                .example("pod", "Pod", """
                        moorage: 1
                        kind: service
                        id: hello-pod
                        mem: 32MiB
                        containers:
                          main:
                            command: while true; do date; sleep 5; done
                          sidecar:
                            kind: sidecar
                            command: while true; do date; sleep 5; done
                        """);
    }

    private static KindPage list() {
        return new KindPage("Services", "Long-running programs. Resources are per instance.", KindPage.Purpose.SERVING)
                .column("ready", "Ready")
                .column("role", "Role")
                .column("resources", "Resources")
                .column("changedAt", "Changed");
    }

    /** Builds the page, given the autoscaler's report if the app has one. */
    Page build(Optional<ObjectNode> scaling) {
        var explanation = engine.explain(app, now);
        var progress = JsonText.object();
        ProgressJson.explain(progress, engine, app, now);
        var page = new Page(summary())
                .addresses(
                        "/v2/discovery/apps%s?addressLists=true&logins=true".formatted(app.id()),
                        app.definition().behavior().wording().mesosDnsNames()
                                ? app.id().taskName().replace('.', '-') + ".marathon.mesos"
                                : "");
        addControls(page);
        addProblems(page, explanation);
        progress.optional("deployment").ifPresent(deployment -> addDeployment(page, deployment, explanation));
        var crash = currentCrash(explanation, progress);
        crash.ifPresent(exit -> page.failure(exit.sentence(), Optional.of(output(exit))));
        var lastExit = explanation.exits().stream().findFirst().map(ServicePage::output);
        new InstanceTab(engine, app).addTo(page, crash.map(ServicePage::output), lastExit);
        page.tab("exits", "Recent exits").table(exits(explanation.exits())).output(lastExit);
        app.definition()
                .autoscale()
                .ifPresent(policy -> scaling.ifPresent(report -> new ScalingTab(policy, report).addTo(page)));
        progress.path("imageDigests")
                .forEachEntry((image, digest) -> page.definitionFact("Digest", image + "@" + digest.asText()));
        for (var kept : progress.path("keptDirectories")) {
            page.definitionFact(
                    "Data without snapshots",
                    "%s in %s on %s"
                            .formatted(
                                    kept.path("path").asText(),
                                    kept.path("volume").asText(),
                                    kept.path("host").asText()));
        }
        return page;
    }

    private Content summary() {
        long ready = engine.state().instances(app.id()).stream()
                .filter(Instance::works)
                .count();
        int desired = engine.desired(app);
        var count = ready > desired
                ? "%s ready, %d wanted".formatted(instances(ready), desired)
                : "%d of %s ready".formatted(ready, instances(desired));
        return Content.of(app.definition().isPod() ? "Pod ·" : "Service ·")
                .text(app.definition().everyAgent() ? "one instance on every matching agent ·" : "")
                .text(count + " · changed")
                .time(app.version());
    }

    private static String instances(long count) {
        return count == 1 ? "1 instance" : count + " instances";
    }

    private void addControls(Page page) {
        var definition = app.definition();
        page.buttons(new Content().edit("Edit", app.id().value()))
                .placing("pause", "resume", "promote", "retry")
                .removal(
                        "Remove",
                        "Its tasks will be killed. "
                                + (definition.resident()
                                        ? "Its persistent volumes are kept for a limited time; see the Volumes page."
                                        : "Any volumes stay until you destroy them on the Volumes page."));
        if (definition.resident()) {
            page.purge("Its tasks will be killed, and its persistent volumes deleted. Named volumes stay.");
        }
        if (!definition.everyAgent()) {
            page.scalable(
                    definition.autoscale().isPresent()
                            ? "Autoscaling will adjust this number, unless it is 0."
                            : "0 stops all instances and keeps the definition.");
        }
    }

    private void addProblems(Page page, Explanation explanation) {
        ProgressJson.failure(engine, app).ifPresent(page::notice);
        explanation
                .nextTryAt()
                .ifPresent(at -> page.advice(
                        Content.of("The next attempt is").time(at).button(new Button("Retry now", "retry"))));
        if (explanation.waiting() > 0) {
            page.waiting();
        }
    }

    /** Returns the latest exit that the cluster has not caused, unless the app has changed or recovered since. */
    private Optional<Exit> currentCrash(Explanation explanation, JsonNode progress) {
        var failed = progress.optional("failedDeployment");
        var since = failed.map(failure -> Instant.parse(failure.path("version").asText()))
                .orElse(app.version());
        boolean unsettled = explanation.nextTryAt().isPresent() || progress.has("deployment");
        return explanation.exits().stream()
                .filter(exit -> !exit.disrupted())
                .findFirst()
                .filter(exit -> !exit.at().isBefore(since))
                .filter(exit -> unsettled
                        || (failed.isPresent() && exit.version().equals(since))
                        || (exit.at().plus(RECENT_EXIT).isAfter(now)
                                && !new AppListEntry(engine, app, now).hasRecovered()));
    }

    private void addDeployment(Page page, JsonNode deployment, Explanation explanation) {
        var state = deployment.path("state").asText();
        boolean promotable = state.equals("awaiting-promotion");
        var buttons = promotable ? new Content().button(new Button("Promote", "promote")) : new Content();
        buttons.button(
                List.of("paused", "failed").contains(state)
                        ? new Button("Resume", "resume")
                        : new Button("Pause", "pause"));
        var line = new Content()
                .status(state.equals("running") ? "in progress" : state.replace('-', ' '))
                .text(step(deployment));
        deployment.optional("deadline").ifPresent(at -> line.text("· deadline").time(Instant.parse(at.asText())));
        var card = page.card("Deployment")
                .buttons(buttons)
                .line(line)
                .line(bar("New instances", true))
                .line(bar("Old instances", false));
        if ((promotable || state.equals("paused")) && explanation.waiting() == 0) {
            engine.failingChecks(app).forEach(sentence -> card.line(Content.of(sentence)));
        }
    }

    private static String step(JsonNode deployment) {
        int current = deployment.path("currentStep").asInt();
        return deployment.path("step").asInt() > current
                ? "Waiting for step %d of %d"
                        .formatted(current, deployment.path("totalSteps").asInt())
                : "%d of %d %s available"
                        .formatted(
                                deployment.path("available").asInt(),
                                deployment.path("goal").asInt(),
                                deployment.path("canary").asBoolean() ? "canaries" : "instances");
    }

    private Content bar(String title, boolean current) {
        var counts = new TreeMap<String, Integer>();
        engine.state().instances(app.id()).stream()
                .filter(instance -> app.matches(instance) == current)
                .forEach(instance -> counts.merge(InstanceTab.statusOf(instance), 1, Integer::sum));
        int total = counts.values().stream().mapToInt(Integer::intValue).sum();
        var text = counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        return new Content()
                .progress(
                        title + " " + (total == 0 ? "none" : text),
                        total,
                        Math.max(total, engine.desired(app)),
                        List.<Map.Entry<String, Integer>>copyOf(counts.entrySet()));
    }

    private static PageTable<Exit> exits(List<Exit> exits) {
        return new PageTable<Exit>("Exits", () -> exits, exit -> exit.taskId().value() + exit.at())
                .column("Task", exit -> new Content().task("", output(exit)))
                .column("Status", exit -> new Content().status(exit.state().name()))
                .column("Cause", exit -> Content.of(exit.sentence()))
                .column("Exited", exit -> new Content().time(exit.at()), Exit::at)
                .column("Actions", exit -> new Content().logs(output(exit)))
                .whenEmpty("No task has exited unexpectedly.");
    }

    private static TaskOutput output(Exit exit) {
        return new TaskOutput(exit.taskId(), exit.agentId());
    }
}
