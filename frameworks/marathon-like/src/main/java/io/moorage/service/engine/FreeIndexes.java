package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.offer.VolumeLocations;
import io.moorage.workload.spec.TaskSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The indexes of an {@link AppDefinition#indexed} app that no task holds. A task holds its index until it has terminated. */
final class FreeIndexes {
    private final AppDefinition app;
    private final List<Integer> free;
    private final Map<AgentId, Integer> byHolder = new HashMap<>();
    private final List<Integer> unplaced = new ArrayList<>();

    FreeIndexes(ServiceState state, AppDefinition app) {
        this.app = app;
        var held = state.instances(app.id()).stream()
                .flatMap(instance -> instance.index().stream())
                .collect(Collectors.toSet());
        // A deployment on hold launches an earlier version, which may have another count.
        int count = state.app(app.id()).map(App::definition).orElse(app).instances();
        var adopting = state.volumes().adoptions().pending(app.roles().role());
        free = IntStream.range(0, count)
                .boxed()
                .filter(index -> !held.contains(index))
                .filter(index -> app.spec().forInstance(index).mounts().stream()
                        .map(NamedMount::name)
                        .noneMatch(adopting::contains))
                .toList();
        var volumes = new VolumeLocations(state.namedVolumes());
        for (int index : free) {
            var mounts = app.spec().forInstance(index).mounts();
            if (volumes.obstacle(app.roles().role(), mounts).isEmpty()) {
                volumes.holder(app.roles().role(), mounts)
                        .ifPresentOrElse(
                                holder -> byHolder.putIfAbsent(holder.agentId(), index), () -> unplaced.add(index));
            }
        }
    }

    int count() {
        return free.size();
    }

    /** Returns the task of each free index. */
    Stream<TaskSpec> specs() {
        return free.stream().map(app.spec()::forInstance);
    }

    /** Returns the index to launch on an agent. If none can run there, it is one whose volumes explain that. */
    Optional<Integer> on(AgentId agent) {
        return Optional.ofNullable(byHolder.get(agent))
                .or(() -> unplaced.stream().findFirst())
                .or(() -> free.stream().findFirst());
    }

    /** Returns whether an instance on this agent would return to volumes of its own. */
    boolean returnsTo(AgentId agent) {
        return byHolder.containsKey(agent) && app.spec().mounts().stream().allMatch(NamedMount::perInstance);
    }
}
