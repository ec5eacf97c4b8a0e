package io.moorage.service.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Result;
import io.moorage.service.engine.stored.App;
import io.moorage.service.format.AdoptedDefinition;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.volume.VolumeBinding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts the deployment that turns a service's persistent volumes into named ones. */
public record ServiceAdoption(ServiceState state, Turn turn) {
    private static final int VOLUMES_MAX = 256;

    /** Leaves room for a number that makes the name unique, and for an index. */
    private static final int STEM_LENGTH_MAX = 85;

    /** Responds to the master, which has checked the agents and the quota. */
    public Response answer(JsonNode request) {
        var id = request.path("workload").asText();
        var app = AppId.parse(id)
                .flatMap(new TenantView(state, turn)::app)
                .filter(found -> found.definition().resident());
        if (app.isEmpty()) {
            return reject(
                    id,
                    "the service was removed, or its adoption has already begun. Run 'moor describe %s'."
                            .formatted(id));
        }
        // The volumes in use get the first indexes, and those that scaling down left behind follow.
        var bindings = Stream.concat(
                        new ResidentVolumes(state, app.get().definition()).active().stream(),
                        state
                                .volumes()
                                .withPrefix(ResidentVolumes.prefix(app.get().id()))
                                .stream()
                                .sorted(state.volumes().mostRecentFirst()))
                .distinct()
                .toList();
        return problem(app.get(), bindings)
                .map(cause -> reject(id, cause))
                .orElseGet(() ->
                        adopt(app.get(), bindings, request.path("snapshots").asBoolean()));
    }

    private Optional<String> problem(App app, List<VolumeBinding> bindings) {
        if (bindings.stream().anyMatch(binding -> binding.state() == VolumeBinding.State.LOST)) {
            return Optional.of("the volume of an instance is lost. Replace it first, with 'onVolumeLoss: replace'.");
        }
        if (state.deploymentOf(app.id()).isPresent()
                || bindings.stream().anyMatch(binding -> binding.state() == VolumeBinding.State.CREATING)) {
            return Optional.of("it is being deployed. Wait for that, or cancel it.");
        }
        return Optional.of("it has more than %d volumes. Remove some instances with their data.".formatted(VOLUMES_MAX))
                .filter(any -> bindings.size()
                                * app.definition().options().persistentVolumes().size()
                        > VOLUMES_MAX);
    }

    private Response adopt(App app, List<VolumeBinding> bindings, boolean snapshots) {
        var id = app.id().value();
        var names = names(
                app.definition(), Math.max(bindings.size(), app.definition().instances()));
        AppDefinition adopted;
        try {
            adopted = AdoptedDefinition.of(app.definition(), HostRoutes.routesByPath(app), names, snapshots);
        } catch (IllegalArgumentException unsuitable) {
            return reject(
                    id,
                    "a setting has no equivalent with named volumes in the format 'moorage: 1'. "
                            + unsuitable.getMessage());
        }
        if (new JointChange(state, turn).asAdoption().want(adopted).apply(false)
                instanceof Result.Refused<?>(var refusal)) {
            return reject(
                    id,
                    refusal.details().stream()
                            .map(problem -> problem.path() + ": " + problem.error())
                            .findFirst()
                            .orElse(refusal.message()));
        }
        var settings = adopted.spec().mounts().stream()
                .flatMap(mount -> mount.settings().stream())
                .findFirst()
                .orElseThrow();
        var json = JsonText.object()
                .put("workload", id)
                .put("role", adopted.roles().role().value())
                .put("snapshots", snapshots);
        var listed = json.putArray("volumes");
        for (int i = 0; i < bindings.size(); i++) {
            var suffix = "-" + i;
            var own = bindings.get(i).volumes().stream()
                    .map(volume -> names.get(volume.containerPath()) + suffix)
                    .toList();
            state.volumes().adoptions().begin(turn, id, bindings.get(i), own, settings);
            own.forEach(listed::add);
        }
        return Answer.json(200, json);
    }

    /** Returns a name such as {@code shop-db-data} for each path, which no other volume of the role has. */
    private Map<String, String> names(AppDefinition app, int count) {
        var role = app.roles().role();
        var pending = state.volumes().adoptions().pending(role);
        var names = new HashMap<String, String>();
        for (var volume : app.options().persistentVolumes()) {
            var text = (app.id().value().substring(1) + "-"
                            + volume.containerPath().replaceFirst(".*/", ""))
                    .replaceAll("[^A-Za-z0-9_.-]", "-");
            var stem = text.substring(0, Math.min(text.length(), STEM_LENGTH_MAX));
            var free = Stream.iterate(1, number -> number + 1)
                    .map(number -> number == 1 ? stem : stem + "." + number)
                    .filter(name -> !names.containsValue(name)
                            && IntStream.range(0, count)
                                    .mapToObj(index -> name + "-" + index)
                                    .noneMatch(full -> pending.contains(full)
                                            || turn.volumes().find(role, full).isPresent()))
                    .findFirst();
            names.put(volume.containerPath(), free.orElseThrow());
        }
        return names;
    }

    private static Response reject(String id, String cause) {
        return Answer.message(409, "Cannot adopt the volumes of '%s': %s".formatted(id, cause));
    }
}
