package io.moorage.service.engine;

import io.moorage.api.TaskId;
import io.moorage.service.engine.stored.ContainerState;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.PodDefinition;
import java.util.List;
import java.util.Optional;

/** Decides what the exit of one container means for a pod instance that has other live containers. */
final class PodExits {
    private final Instance instance;
    private final List<PodDefinition.Container> launched;

    PodExits(ServiceState state, Instance instance) {
        this.instance = instance;
        var current = state.app(instance.appId());
        launched = current.filter(app -> app.matches(instance))
                .or(() -> state.version(instance.appId(), instance.version()))
                .or(() -> current)
                .flatMap(app -> app.definition().pod())
                .map(PodDefinition::containers)
                .orElse(List.of());
    }

    /** Returns whether the instance still serves its purpose after this container has finished. */
    boolean continuesWithout(TaskId finished) {
        return container(finished).map(one -> one.ports().isEmpty()).orElse(true);
    }

    private Optional<PodDefinition.Container> container(TaskId taskId) {
        return launched.stream()
                .filter(one -> ContainerState.taskId(instance.id(), one.name()).equals(taskId))
                .findFirst();
    }
}
