package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskState;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.ContainerState;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Networking;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.SpecWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The writer of Marathon's status of one pod. */
final class PodStatusJson {
    private final ServiceEngine engine;
    private final Turn turn;
    private final App pod;
    private final Map<Instant, Optional<App>> versions = new HashMap<>();

    PodStatusJson(ServiceEngine engine, Turn turn, App pod) {
        this.engine = engine;
        this.turn = turn;
        this.pod = pod;
    }

    ObjectNode status() {
        var instances = engine.state().instances(pod.id());
        var json = JsonText.object().put("id", pod.id().value());
        json.set("spec", AppJson.definition(pod));
        boolean stable = instances.stream().filter(Instance::works).count() >= engine.desired(pod)
                && engine.exitedSidecars(pod, instances).isEmpty();
        status(json, stable ? "STABLE" : "DEGRADED", lastChange(instances));
        json.putArray("instances").addAll(instances.stream().map(this::instance).toList());
        engine.state()
                .history(pod.id())
                .exits()
                .forEach(exit ->
                        termination(json.withArrayProperty("terminationHistory").addObject(), exit));
        return json;
    }

    ObjectNode instance(Instance instance) {
        var json = JsonText.object().put("id", instance.id());
        status(json, state(instance), lastChange(List.of(instance)));
        json.put("agentHostname", instance.place().host())
                .put("agentId", instance.agentId().value())
                .put("role", pod.definition().roles().role().value())
                .put(
                        "specReference",
                        "/v2/pods%s::versions/%s".formatted(pod.id(), Timestamps.print(instance.version())));
        instance.place().region().ifPresent(region -> json.put("agentRegion", region));
        instance.place().zone().ifPresent(zone -> json.put("agentZone", zone));
        json.putArray("networks")
                .addObject()
                .putArray("addresses")
                .add(instance.place().ip());
        var containers = json.putArray("containers");
        instance.details().containers().forEach(container -> container(containers.addObject(), instance, container));
        var launched = pod.matches(instance)
                ? Optional.of(pod)
                : versions.computeIfAbsent(
                        instance.version(), at -> engine.view(turn).version(pod.id(), at));
        launched.filter(app -> app.definition().isPod()).ifPresent(app -> allocation(json, instance, app.definition()));
        return json;
    }

    private String state(Instance instance) {
        if (instance.stopping()) {
            return "TERMINAL";
        }
        return switch (instance.condition()) {
            case STAGING, STARTING -> "STAGING";
            case RUNNING, UNREACHABLE ->
                instance.works()
                                && engine.exitedSidecars(pod, List.of(instance)).isEmpty()
                        ? "STABLE"
                        : "DEGRADED";
        };
    }

    private void container(ObjectNode json, Instance instance, ContainerState container) {
        var taskId = container.taskId();
        json.put("name", container.name()).put("containerId", taskId.value());
        status(json, instance.state(taskId).name(), container.since());
        container
                .healthy()
                .ifPresent(healthy -> times(
                        json.putArray("conditions")
                                .addObject()
                                .put("name", "healthy")
                                .put("value", healthy.toString()),
                        container.since()));
        container
                .restarts()
                .ifPresent(
                        restarts -> json.put("restartCount", restarts.count()).put("message", restarts.cause()));
        if (container.state() == TaskState.TASK_FINISHED) {
            json.putObject("termination").put("exitCode", 0);
        }
    }

    /** Adds the resources and endpoints of the definition with which the instance was launched. */
    private static void allocation(ObjectNode json, Instance instance, AppDefinition launched) {
        resources(json, launched);
        var hostPorts = instance.place().ports().iterator();
        var containers = launched.pod().orElseThrow().containers();
        for (int i = 0; i < containers.size(); i++) {
            var entry = json.withObject("/containers/" + i);
            var task = containers.get(i).task();
            resources(entry, task);
            var endpoints = entry.putArray("endpoints");
            for (int index : containers.get(i).ports()) {
                var port = launched.networking().ports().get(index);
                var endpoint = endpoints.addObject().put("name", port.name().orElseThrow());
                if (port.hostPort() != Networking.UNPUBLISHED) {
                    endpoint.put("allocatedHostPort", hostPorts.next());
                }
                if (task.healthChecks().stream()
                        .anyMatch(check -> check.portIndex().equals(Optional.of(index)))) {
                    instance.details()
                            .containers()
                            .get(i)
                            .healthy()
                            .ifPresent(healthy -> endpoint.put("healthy", healthy));
                }
            }
        }
    }

    private static void resources(ObjectNode json, AppDefinition definition) {
        var sizes = definition.spec().sizes();
        json.putObject("resources")
                .put("cpus", sizes.cpus())
                .put("mem", sizes.mem())
                .put("disk", sizes.disk())
                .put("gpus", 0);
        SpecWriter.otherResources(json.withObjectProperty("resources"), definition.spec());
    }

    private static void termination(ObjectNode json, Exit exit) {
        // The history does not record when an instance started, so its version stands in.
        var termination = json.put("instanceID", AppId.instanceOf(exit.taskId().value()))
                .put("startedAt", Timestamps.print(exit.version()))
                .put("terminatedAt", Timestamps.print(exit.at()))
                .put("message", exit.sentence())
                .putArray("containers")
                .addObject()
                .put("containerId", exit.taskId().value())
                .put("lastKnownState", exit.state().name())
                .putObject("termination")
                .put("message", exit.message());
        if (exit.exit().orElse(null) instanceof ExitStatus.Exited exited) {
            termination.put("exitCode", exited.code());
        }
    }

    private Instant lastChange(List<Instance> instances) {
        return instances.stream()
                .flatMap(instance -> instance.details().containers().stream())
                .map(ContainerState::since)
                .max(Comparator.naturalOrder())
                .orElse(pod.version());
    }

    private void status(ObjectNode json, String status, Instant since) {
        times(json.put("status", status).put("statusSince", Timestamps.print(since)), since);
    }

    private void times(ObjectNode json, Instant changed) {
        json.put("lastChanged", Timestamps.print(changed)).put("lastUpdated", Timestamps.print(turn.now()));
    }
}
