package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.GroupMemberKind;
import io.moorage.framework.model.Syntax;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.SpecWriter;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes a service with containers in Marathon's syntax for pods, as far as that can express it. */
final class PodWriter {
    private PodWriter() {}

    /** Returns the pod without the fields that can change. An imported pod has them as they were written. */
    static ObjectNode write(AppDefinition app, PodDefinition pod) {
        if (Syntax.of(app.spec()) == Syntax.IMPORTED) {
            return pod.json().deepCopy();
        }
        var json = JsonText.object();
        ProxyLabelWriter.labels(app).forEach(json.putObject("labels")::put);
        pod.containers().forEach(container -> container(json, app, container));
        app.options()
                .persistentVolumes()
                .forEach(volume -> json.withArrayProperty("volumes")
                        .addObject()
                        .put("name", volume.containerPath())
                        .putObject("persistent")
                        .put("size", volume.sizeMib()));
        SpecWriter.network(json, app.spec().network());
        resources(json.putObject("executorResources"), pod.executor());
        var scheduling = json.putObject("scheduling");
        AppWriter.writeLifecycle(scheduling, app);
        scheduling.set("upgrade", scheduling.remove("upgradeStrategy"));
        scheduling.remove(List.of("taskKillGracePeriodSeconds", "readinessChecks"));
        scheduling
                .putObject("backoff")
                .put("backoff", app.backoff().seconds())
                .put("backoffFactor", app.backoff().factor())
                .put("maxLaunchDelay", app.backoff().maxDelaySeconds());
        for (var constraint : app.spec().constraints()) {
            var entry = scheduling
                    .withArray("/placement/constraints")
                    .addObject()
                    .put("fieldName", constraint.field())
                    .put("operator", constraint.operator().name());
            constraint.value().ifPresent(value -> entry.put("value", value));
        }
        app.spec().machines().write(json);
        return app.everyAgent() ? json.put(EveryAgent.FIELD, true) : json;
    }

    private static void container(ObjectNode pod, AppDefinition app, PodDefinition.Container container) {
        var spec = container.task().spec();
        var json = pod.withArrayProperty("containers").addObject().put("name", container.name());
        if (container.kind() != GroupMemberKind.MAIN) {
            json.put("kind", container.kind().name().toLowerCase(Locale.ROOT));
        }
        resources(json.putObject("resources"), spec.sizes())
                .put("gpus", spec.sizes().gpuAmount().units());
        spec.image()
                .ifPresent(
                        image -> json.putObject("image").put("kind", "DOCKER").put("id", image));
        if (spec.command().shell()) {
            json.withObject("/exec/command").put("shell", spec.command().line());
        }
        spec.command()
                .arguments()
                .forEach(word -> json.withArray("/exec/command/argv").add(word));
        new TreeMap<>(spec.env())
                .forEach((name, value) -> json.withObjectProperty("environment").put(name, value));
        spec.fetch()
                .forEach(file -> json.withArrayProperty("artifacts").addObject().put("uri", file.value()));
        var ports = app.networking().ports();
        for (int index : container.ports()) {
            var port = ports.get(index);
            var endpoint = json.withArrayProperty("endpoints")
                    .addObject()
                    .put("name", port.name().orElse(""));
            Stream.of(port.protocol().split(",", -1)).forEach(endpoint.putArray("protocol")::add);
            if (port.containerPort() != 0) {
                endpoint.put("containerPort", port.containerPort());
            }
            if (port.hostPort() != Networking.UNPUBLISHED) {
                endpoint.put("hostPort", port.hostPort());
            }
        }
        for (var check : container.task().healthChecks()) {
            var written = json.putObject("healthCheck");
            CheckJson.write(written, check);
            for (var probe : written.findParents("portIndex")) {
                ((ObjectNode) probe)
                        .put(
                                "endpoint",
                                ports.get(probe.get("portIndex").intValue())
                                        .name()
                                        .orElse(""))
                        .remove("portIndex");
            }
        }
    }

    private static ObjectNode resources(ObjectNode json, Sizes sizes) {
        return json.put("cpus", sizes.cpus()).put("mem", sizes.mem()).put("disk", sizes.disk());
    }
}
