package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Deployment.Step;
import io.moorage.service.model.AppId;
import io.moorage.workload.json.JsonText;
import java.util.List;

/** Deployments in Marathon's format. */
public final class DeploymentJson {
    private DeploymentJson() {}

    static ObjectNode write(ServiceEngine engine, Deployment deployment) {
        var json = JsonText.object().put("id", deployment.id()).put("version", Timestamps.print(deployment.version()));
        var apps = json.putArray("affectedApps");
        var pods = json.putArray("affectedPods");
        deployment
                .steps()
                .forEach(step -> (step.pod() ? pods : apps).add(step.appId().value()));
        steps(json, deployment.steps());
        var current = json.putArray("currentActions");
        deployment.current().forEach(step -> readiness(action(current, step), engine, step.appId()));
        return json.put("currentStep", deployment.stage() + 1)
                .put("totalSteps", deployment.stages().size());
    }

    public static void steps(ObjectNode json, List<Step> steps) {
        var list = json.putArray("steps");
        for (var stage : Deployment.stages(steps)) {
            var actions = list.addObject().putArray("actions");
            stage.forEach(step -> action(actions, step));
        }
    }

    private static ObjectNode action(ArrayNode actions, Step step) {
        return actions.addObject()
                .put("action", step.actionName())
                .put(step.pod() ? "pod" : "app", step.appId().value());
    }

    /** Adds the readiness of an app's new instances. As in Marathon, there are results only during a deployment. */
    static void readiness(ObjectNode json, ServiceEngine engine, AppId id) {
        var results = json.putArray("readinessCheckResults");
        var app = engine.state().app(id);
        var check = app.flatMap(known -> known.rollout().readiness());
        if (check.isEmpty() || engine.state().deploymentsOf(id).isEmpty()) {
            return;
        }
        for (var instance : engine.state().instances(id)) {
            if (instance.running() && app.orElseThrow().matches(instance)) {
                var result = results.addObject()
                        .put("name", check.get().name())
                        .put("taskId", instance.taskId().value())
                        .put("ready", instance.serving().ready());
                var serving = instance.serving();
                serving.lastStatus()
                        .filter(status -> check.get().preserveLastResponse())
                        .ifPresent(status -> result.putObject("lastResponse")
                                .put("status", status)
                                .put("contentType", serving.lastContentType().orElse(""))
                                .put("body", serving.lastBody().orElse("")));
            }
        }
    }
}
