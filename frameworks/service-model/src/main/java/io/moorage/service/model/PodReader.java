package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.GroupMemberKind;
import io.moorage.framework.model.Result;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.NotifySpec;
import io.moorage.workload.spec.SpecLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The reader of pods. It translates the pod and each container into apps, so that the rules for apps apply to both. */
public final class PodReader {
    private final Cursor pod;
    private final SequencedMap<String, Cursor> containers;
    private final SequencedMap<String, Cursor> volumes;

    private PodReader(Cursor pod) {
        this.pod = pod;
        containers = byName(pod, "containers", AppLimits.CONTAINERS_MAX);
        volumes = byName(pod, "volumes", SpecLimits.VOLUMES_MAX);
    }

    /** Reads a pod; {@code id} is that of the request path, if it has one. */
    public static Result<AppDefinition> read(JsonNode node, Optional<AppId> id) {
        var problems = new Problems(Dialect.MARATHON);
        if (!node.isObject()) {
            problems.type("", "error.expected.jsobject");
        }
        var pod = new PodReader(new Cursor(PodSchema.normalize(new Cursor(node, problems)), problems)).read(id);
        return Result.unless(Refusals.ofProblems(problems), pod::orElseThrow);
    }

    private Optional<AppDefinition> read(Optional<AppId> id) {
        checkWhole();
        containers
                .values()
                .forEach(container ->
                        NetworkReader.checkNetworkNames(pod, container.objects("endpoints", AppLimits.PORTS_MAX)));
        var endpoints = new PodEndpoints(pod, containers.values());
        var members = containers.values().stream()
                .flatMap(container -> new PodContainerReader(pod, container, endpoints).read(volumes).stream())
                .toList();
        var resources = pod.object("executorResources").orElseThrow();
        var executor = new Sizes(
                resources.number("cpus", 0, 0, SpecLimits.CPUS_MAX),
                resources.number("mem", 0, 0, SpecLimits.AMOUNT_MAX),
                resources.number("disk", 0, 0, SpecLimits.AMOUNT_MAX));
        return translate(members, executor).readApp(id).map(whole -> {
            checkContainers(whole, members);
            var definition = new PodDefinition(storedJson(whole), members, executor);
            var proxies = new ProxyLabelReader(
                    whole.labels(), endpoints.networking(whole.networking().mode()));
            return whole.withNetworking(proxies.networking())
                    .withOptions(whole.options().withPod(definition, proxies.routing()));
        });
    }

    private ObjectNode storedJson(AppDefinition whole) {
        var json = ((ObjectNode) pod.node())
                .deepCopy()
                .remove(List.of(
                        "id", "scaling", "role", "user", VisibleTo.FIELD, AppOptions.ON_VOLUME_LOSS, NotifySpec.FIELD));
        var app = AppWriter.write(whole);
        json.withObjectProperty("scheduling").set("upgrade", app.get("upgradeStrategy"));
        json.withObjectProperty("scheduling").set("unreachableStrategy", app.get("unreachableStrategy"));
        return json;
    }

    /** Returns an app that is placed and scaled as the pod must be. Its command never runs. */
    private Translation translate(List<PodDefinition.Container> members, Sizes executor) {
        var app = new Translation(pod);
        var specs = members.stream().map(member -> member.task().spec()).toList();
        var total = PodDefinition.total(members, executor);
        app.json()
                .put("cmd", "pod")
                .put("cpus", total.cpus())
                .put("mem", total.mem())
                .put("disk", total.disk())
                .put("gpus", total.gpuAmount().units());
        specs.stream()
                .flatMap(spec -> spec.image().stream())
                .findFirst()
                .ifPresent(image -> app.json().withObject("/container/docker").put("image", image));
        app.copy(
                pod,
                "",
                "id",
                "role",
                "user",
                "labels",
                "networks",
                EveryAgent.FIELD,
                VisibleTo.FIELD,
                AppOptions.ON_VOLUME_LOSS,
                NotifySpec.FIELD,
                MachineChoice.INTERRUPTIBLE);
        app.copy(pod.object("scaling").orElseThrow(), "", "instances");
        translateScheduling(pod.object("scheduling").orElseThrow(), app);
        volumes.values().stream().filter(volume -> volume.has("persistent")).forEach(volume -> {
            var entry = app.append("/container/volumes", volume);
            app.rename(volume, "name", entry, "containerPath");
            app.copy(volume, entry, "persistent");
        });
        return app;
    }

    private static void translateScheduling(Cursor scheduling, Translation app) {
        var backoff = scheduling.object("backoff").orElseThrow();
        app.rename(backoff, "backoff", "", "backoffSeconds");
        app.rename(backoff, "maxLaunchDelay", "", "maxLaunchDelaySeconds");
        app.copy(backoff, "", "backoffFactor");
        app.rename(scheduling, "upgrade", "", "upgradeStrategy");
        app.copy(scheduling, "", "killSelection", "unreachableStrategy");
        scheduling.object("placement").ifPresent(placement -> {
            app.copy(placement, "", "acceptedResourceRoles");
            app.origin("/constraints", placement.path() + "/constraints");
            for (var constraint : placement.objects("constraints", SpecLimits.CONSTRAINTS_MAX)) {
                var parts = app.json()
                        .withArrayProperty("constraints")
                        .addArray()
                        .add(constraint.requiredText("fieldName", AppLimits.NAME_LENGTH_MAX))
                        .add(constraint.requiredText("operator", AppLimits.NAME_LENGTH_MAX));
                constraint.text("value", AppLimits.NAME_LENGTH_MAX).ifPresent(parts::add);
            }
        });
    }

    private void checkWhole() {
        if (!pod.has("containers")) {
            pod.invalidAt("containers", "A pod needs at least one container.");
        }
        if (!pod.get("scaling").path("kind").asText().equals("fixed")) {
            pod.invalidAt("scaling/kind", "Must be 'fixed'.");
        }
        if (pod.bool("legacySharedCgroups", false)) {
            pod.invalidAt("legacySharedCgroups", "Each container has its own limits. Use resourceLimits instead.");
        }
        if (!pod.get("linuxInfo").isEmpty()) {
            pod.invalidAt("linuxInfo", "This field is supported only on containers.");
        }
        if (pod.node().toString().length() > AppLimits.DEFINITION_CHARS_MAX) {
            pod.invalid(
                    "The pod is too large (limit %d characters). Move large content into files.",
                    AppLimits.DEFINITION_CHARS_MAX);
        }
    }

    private void checkContainers(AppDefinition whole, List<PodDefinition.Container> members) {
        containers.forEach((name, container) -> PodDefinition.nameProblem(whole.id(), name)
                .ifPresent(problem -> container.invalidAt("name", "%s", problem)));
        if (pod.problems().all().isEmpty() && members.stream().noneMatch(one -> one.kind() == GroupMemberKind.MAIN)) {
            pod.invalidAt("containers", "A pod needs at least one main container. Remove 'kind' from one.");
        }
        if (pod.problems().all().isEmpty()
                && whole.networking().mode() != NetworkSpec.Mode.HOST
                && whole.spec().image().isPresent()
                && members.stream()
                        .anyMatch(member -> member.task().spec().image().isEmpty())) {
            pod.invalidAt(
                    "networks",
                    "Processes and images can share only the host's network. Give every container an image.");
        }
    }

    private static SequencedMap<String, Cursor> byName(Cursor pod, String field, int max) {
        var entries = new LinkedHashMap<String, Cursor>();
        for (var entry : pod.objects(field, max)) {
            if (entries.put(entry.requiredText("name", AppLimits.NAME_LENGTH_MAX), entry) != null) {
                entry.invalidAt("name", "Names must be unique.");
            }
        }
        return entries;
    }
}
