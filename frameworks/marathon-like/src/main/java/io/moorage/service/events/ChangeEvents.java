package io.moorage.service.events;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.http.AppJson;
import io.moorage.service.http.DeploymentJson;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.GroupPath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The translation of the engine's changes into Marathon's events. */
final class ChangeEvents implements EngineListener {
    private final ServiceState state;
    private final EventLog log;

    /** The role of each app, until the end of the turn in which its last instance terminates. */
    private final Map<AppId, Role> appRoles = new HashMap<>();

    private final List<AppId> terminated = new ArrayList<>();
    private final Map<String, List<Role>> deploymentRoles = new HashMap<>();
    private Optional<Request> request = Optional.empty();
    private Optional<TaskStatus> status = Optional.empty();

    ChangeEvents(ServiceState state, EventLog log) {
        this.state = state;
        this.log = log;
        state.apps()
                .forEach(app -> appRoles.put(app.id(), app.definition().roles().role()));
    }

    /** Observes an event before the engine handles it. */
    void causedBy(SchedulerEvent event) {
        switch (event) {
            case SchedulerEvent.Requested requested -> request = Optional.of(requested.request());
            case SchedulerEvent.Update update -> updated(update.status());
            case SchedulerEvent.ExecutorMessage message -> relay(message);
            default -> {}
        }
    }

    void endTurn() {
        request = Optional.empty();
        status = Optional.empty();
        terminated.stream().filter(id -> state.app(id).isEmpty()).forEach(appRoles::remove);
        terminated.clear();
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        var app = after.or(() -> before).orElseThrow();
        appRoles.put(app.id(), app.definition().roles().role());
        if (app.definition().isPod()) {
            var change = before.isEmpty() ? "pod_created_event" : "pod_updated_event";
            ofRequest(after.isEmpty() ? "pod_deleted_event" : change, app);
        } else if (after.isPresent()) {
            ofRequest("api_post_event", app).set("appDefinition", AppJson.definition(app));
        }
        var old = before.map(known -> known.definition().healthChecks()).orElse(List.of());
        var current = after.map(known -> known.definition().healthChecks()).orElse(List.of());
        old.stream()
                .filter(check -> !current.contains(check))
                .forEach(check -> ofApp("remove_health_check_event", app.id()));
        current.stream()
                .filter(check -> !old.contains(check))
                .forEach(check -> AppWriter.writeHealthCheck(
                        ofApp("add_health_check_event", app.id())
                                .put("version", Timestamps.print(app.version()))
                                .putObject("healthCheck"),
                        check));
    }

    @Override
    public void instanceChanged(Optional<Instance> before, Optional<Instance> after) {
        after.ifPresentOrElse(
                instance -> of(instance).changed(before),
                () -> of(before.orElseThrow()).removed());
    }

    @Override
    public void appTerminated(AppId id) {
        ofApp("app_terminated_event", id);
        terminated.add(id);
    }

    @Override
    public void groupChanged(GroupPath path, Instant version) {
        ofGroup("group_change_success", path, version);
    }

    @Override
    public void groupChangeRejected(GroupPath path, Instant at, Refusal refusal) {
        ofGroup("group_change_failed", path, at).put("reason", refusal.message());
    }

    @Override
    public void stepStarted(Deployment deployment) {
        ofStep("deployment_info", deployment);
    }

    @Override
    public void stepFinished(Deployment deployment, boolean success) {
        ofStep(success ? "deployment_step_success" : "deployment_step_failure", deployment);
    }

    @Override
    public void deploymentFinished(Deployment deployment, boolean success) {
        ofDeployment(success ? "deployment_success" : "deployment_failed", deployment)
                .put("id", deployment.id());
        deploymentRoles.remove(deployment.id());
    }

    private void updated(TaskStatus update) {
        status = Optional.of(update);
        var known = state.instance(update.taskId());
        known.ifPresent(instance -> of(instance)
                .checkHealth(
                        update,
                        () -> state.version(instance.appId(), instance.version())
                                .map(app -> app.definition()
                                        .tasks()
                                        .get(instance.taskIds().indexOf(update.taskId())))
                                .flatMap(task -> task.healthChecks().stream().findFirst())));
        if (known.isEmpty() && update.state().terminal()) {
            AppId.ofTask(update.taskId().value())
                    .ifPresent(id -> log.add("unknown_instance_terminated_event", roles(id))
                            .put("instanceId", AppId.instanceOf(update.taskId().value()))
                            .put("runSpecId", id.value())
                            .put("condition", InstanceEvents.condition(update.state())));
        }
    }

    /** Relays a message unless its bytes, as a list of numbers, would crowd out other events. */
    private void relay(SchedulerEvent.ExecutorMessage message) {
        if (message.data().length() > AppLimits.VALUE_LENGTH_MAX) {
            return;
        }
        var executor = message.executorId().value();
        var bytes = log.add(
                        "framework_message_event",
                        AppId.ofTask(executor).map(this::roles).orElse(List.of()))
                .put("executorId", executor)
                .put("slaveId", message.agentId().value())
                .putArray("message");
        for (int value : message.data().toBytes()) {
            bytes.add(value);
        }
    }

    private InstanceEvents of(Instance instance) {
        return new InstanceEvents(
                log,
                roles(instance.appId()),
                instance,
                status.filter(cause -> instance.taskIds().contains(cause.taskId())));
    }

    private ObjectNode ofApp(String type, AppId id) {
        return log.add(type, roles(id)).put("appId", id.value());
    }

    private ObjectNode ofRequest(String type, App app) {
        return log.add(type, roles(app.id()))
                .put("clientIp", request.map(EventBus::clientAddress).orElse(""))
                .put("uri", (app.definition().isPod() ? "/v2/pods" : "/v2/apps") + app.id());
    }

    private ObjectNode ofGroup(String type, GroupPath path, Instant version) {
        return log.add(type, request.map(given -> given.caller().roles()).orElse(List.of()))
                .put("groupId", path.value())
                .put("version", Timestamps.print(version));
    }

    private void ofStep(String type, Deployment deployment) {
        var json = ofDeployment(type, deployment);
        json.set("currentStep", json.at("/plan/steps/" + deployment.stage()));
    }

    private ObjectNode ofDeployment(String type, Deployment deployment) {
        var json = log.add(type, deploymentRoles.computeIfAbsent(deployment.id(), id -> {
            var each = deployment.steps().stream()
                    .map(step -> roles(step.appId()))
                    .distinct()
                    .toList();
            return each.stream().anyMatch(List::isEmpty)
                    ? List.of()
                    : each.stream().map(List::getFirst).toList();
        }));
        DeploymentJson.steps(
                json.putObject("plan")
                        .put("id", deployment.id())
                        .put("version", Timestamps.print(deployment.version())),
                deployment.steps());
        return json;
    }

    private List<Role> roles(AppId id) {
        var role = appRoles.get(id);
        return role == null ? List.of() : List.of(role);
    }
}
