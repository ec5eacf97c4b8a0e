package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.Sleep;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** The progress of deployments, which is an extension and appears only on request. */
final class ProgressJson {
    static final String EMBED = "moorage.progress";

    /** The instances whose kept directories are listed. */
    private static final int KEPT_INSTANCES_MAX = 10;

    private ProgressJson() {}

    static ObjectNode write(ServiceEngine engine, Deployment deployment) {
        var json = summary(engine, deployment);
        deployment.failure().ifPresent(failure -> json.put("failure", failure));
        var apps = json.putArray("apps");
        deployment.steps().forEach(step -> step(apps.addObject(), engine, step));
        return json;
    }

    /** Adds an app's part of its deployment, and the outcomes of its versions, to its explanation. */
    static void explain(ObjectNode json, ServiceEngine engine, App app, Instant now) {
        engine.state().instances(app.id()).stream()
                .flatMap(instance -> instance.serving().workingSince().stream())
                .max(Comparator.naturalOrder())
                .ifPresent(since -> json.put(
                        "shortestUptimeMillis", Duration.between(since, now).toMillis()));
        for (var deployment : engine.state().deploymentsOf(app.id())) {
            var own = summary(engine, deployment);
            step(own, engine, deployment.step(app.id()));

            json.set("deployment", own);
        }
        app.definition().requestScale().ifPresent(any -> json.put("followsRequests", true));
        new Sleep(engine.state()).of(app).ifPresent(sleep -> json.put("asleepSince", Timestamps.print(sleep.since())));
        engine.failingChecks(app).forEach(json.putArray("failingChecks")::add);
        engine.state()
                .history(app.id())
                .digests()
                .of(app.configVersion())
                .forEach((image, digest) ->
                        json.withObjectProperty("imageDigests").put(image, digest));
        engine.state().instances(app.id()).stream()
                .filter(instance -> !instance.details().keptDirectories().isEmpty())
                .limit(KEPT_INSTANCES_MAX)
                .forEach(instance -> instance.details()
                        .keptDirectories()
                        .forEach((volume, path) -> json.withArrayProperty("keptDirectories")
                                .addObject()
                                .put("path", path)
                                .put("volume", volume)
                                .put("host", instance.place().host())));
        var outdated = json.putArray("outdatedTasks");
        engine.state().instances(app.id()).stream()
                .filter(instance -> !app.matches(instance))
                .forEach(instance -> outdated.add(instance.taskId().value()));
        engine.state().instances(app.id()).stream()
                .filter(instance -> instance.serving().noLongerReady())
                .forEach(instance -> json.withArrayProperty("unreadyTasks")
                        .add(instance.taskId().value()));
        engine.state().instances(app.id()).stream()
                .filter(instance -> instance.unreachable())
                .forEach(instance -> json.withArrayProperty("unreachableTasks")
                        .add(instance.taskId().value()));
        var history = engine.state().history(app.id());
        history.lastHealthy().ifPresent(version -> json.put("lastHealthyVersion", Timestamps.print(version)));
        recentFailure(engine, app)
                .ifPresent(outcome -> json.putObject("failedDeployment")
                        .put("version", Timestamps.print(outcome.version()))
                        .put("message", outcome.failure().orElseThrow()));
    }

    /** Describes the failed update that explains the app's present configuration. */
    static Optional<String> failure(ServiceEngine engine, App app) {
        var failure = recentFailure(engine, app);
        return AutomaticRollback.current(engine, app)
                .filter(rollback ->
                        failure.stream().allMatch(failed -> failed.version().isBefore(rollback.at())))
                .map(AutomaticRollback::sentence)
                .or(() -> failure.map(outcome -> "The deployment of version %s failed: %s"
                        .formatted(
                                Timestamps.print(outcome.version()),
                                outcome.failure().orElseThrow())));
    }

    /** A failure is of interest until the version after its rollback. */
    static Optional<AppHistory.Outcome> recentFailure(ServiceEngine engine, App app) {
        return engine.state().versions(app.id()).reversed().stream()
                .limit(2)
                .flatMap(version -> engine.state().history(app.id()).outcome(version).stream())
                .filter(outcome -> outcome.failure().isPresent())
                .findFirst();
    }

    private static ObjectNode summary(ServiceEngine engine, Deployment deployment) {
        return JsonText.object()
                .put("id", deployment.id())
                .put("state", state(engine, deployment))
                .put("currentStep", deployment.stage() + 1)
                .put("totalSteps", deployment.stages().size());
    }

    static String state(ServiceEngine engine, Deployment deployment) {
        if (deployment.failure().isPresent()) {
            return "failed";
        }
        if (deployment.paused()) {
            return "paused";
        }
        var canaries =
                deployment.current().stream().filter(Deployment.Step::canary).toList();
        if (!canaries.isEmpty()
                && canaries.stream()
                        .allMatch(step -> engine.progress(step.appId()).reached())) {
            return "awaiting-promotion";
        }
        return deployment.rollback() ? "rolling-back" : "running";
    }

    private static void step(ObjectNode json, ServiceEngine engine, Deployment.Step step) {
        var progress = engine.progress(step.appId());
        json.put("app", step.appId().value())
                .put("step", step.stage() + 1)
                .put("canary", step.canary())
                .put("available", progress.available())
                .put("goal", progress.goal());
        progress.deadline().ifPresent(at -> json.put("deadline", Timestamps.print(at)));
    }
}
