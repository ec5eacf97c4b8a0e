package io.moorage.service.engine;

import io.moorage.api.GroupMemberKind;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.service.engine.stored.ContainerState;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.PodDefinition;
import java.util.List;
import java.util.Optional;

/** A pod instance with the containers of the definition that it was launched with, which decide what their statuses mean. */
final class LaunchedPod {
    private final Instance instance;
    private final List<PodDefinition.Container> launched;

    LaunchedPod(ServiceState state, Instance instance) {
        this.instance = instance;
        launched = state.launched(instance)
                .flatMap(app -> app.definition().pod())
                .map(PodDefinition::containers)
                .orElse(List.of());
    }

    /** Returns whether the instance still serves its purpose after this container has finished. */
    boolean continuesWithout(TaskId finished) {
        return container(finished).map(one -> one.ports().isEmpty()).orElse(true)
                && instance.details()
                        .live()
                        .map(ContainerState::taskId)
                        .anyMatch(other -> !other.equals(finished) && kind(other) == GroupMemberKind.MAIN);
    }

    /** Returns whether the agent stopped a sidecar after the main containers, whose statuses will give the cause. */
    boolean followsMain(TaskStatus status) {
        return status.state() == TaskState.TASK_KILLED
                && status.healthy().orElse(true)
                && kind(status.taskId()) == GroupMemberKind.SIDECAR;
    }

    /** Returns whether the task never started because of an init container, whose own status is still to come. */
    boolean followsInit(TaskStatus status) {
        return instance.details()
                .live()
                .filter(other -> isInit(other.taskId()))
                .anyMatch(init ->
                        status.message().startsWith("Not started. Init container '%s' failed".formatted(init.name())));
    }

    /** Returns whether the task is an init container, which can exit before its runtime has reported the pod's address. */
    boolean isInit(TaskId taskId) {
        return kind(taskId) == GroupMemberKind.INIT;
    }

    boolean restartsAlone(TaskId taskId) {
        return container(taskId).filter(PodDefinition.Container::restartsAlone).isPresent();
    }

    private GroupMemberKind kind(TaskId taskId) {
        return container(taskId).map(PodDefinition.Container::kind).orElse(GroupMemberKind.MAIN);
    }

    private Optional<PodDefinition.Container> container(TaskId taskId) {
        return launched.stream()
                .filter(one -> ContainerState.taskId(instance.id(), one.name()).equals(taskId))
                .findFirst();
    }
}
