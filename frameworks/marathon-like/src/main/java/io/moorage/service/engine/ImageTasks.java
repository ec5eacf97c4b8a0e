package io.moorage.service.engine;

import io.moorage.api.ContainerInfo;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.KeptDataRequest;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.framework.model.ImageTag;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import java.util.List;

/** Tells the agent which image a new instance's task runs, and whose data it continues with. */
record ImageTasks(ServiceState state, App app, Instance instance) {
    TaskInfo complete(TaskInfo task) {
        var container = task.container().filter(ContainerInfo::hasImage);
        if (container.isEmpty()) {
            return task;
        }
        var behavior = app.definition().behavior();
        var completed = behavior.keepsImageData()
                ? task.toBuilder()
                        .settings(TaskSettings.of(task).withKeptData(keptData(task)))
                        .build()
                : task;
        var pins = new ImagePins(state);
        return behavior.pinsImages()
                ? ImageTag.pin(completed, pins.digest(app, container.get().image()), pins.resolution(app))
                : completed;
    }

    /** A service that is removed and created again starts without the data, as a container of Docker does. */
    private KeptDataRequest keptData(TaskInfo task) {
        var others = state.instances(app.id()).stream()
                .filter(other -> !other.taskId().equals(instance.taskId()))
                .toList();
        var neighbors = others.stream()
                .filter(other -> other.agentId().equals(instance.agentId()))
                .toList();
        return new KeptDataRequest(
                app.id().value(),
                app.createdAt().toEpochMilli() + "/" + containerName(task),
                Long.toString(app.configVersion().toEpochMilli()),
                others.stream().filter(other -> !other.stopping()).count()
                        >= app.definition().instances(),
                neighbors.stream().filter(this::isOutdated).map(Instance::id).toList(),
                neighbors.stream().filter(Instance::stopping).map(Instance::id).toList());
    }

    private boolean isOutdated(Instance other) {
        return !app.matches(other) || other.details().stale() || other.details().failed();
    }

    /** The only main container has none, so that it keeps its data when the service gets a sidecar. */
    private String containerName(TaskInfo task) {
        var mains = app.definition().pod().stream()
                .flatMap(pod -> pod.containers().stream())
                .filter(container -> container.kind() == GroupMemberKind.MAIN)
                .map(container -> container.name())
                .toList();
        return mains.isEmpty() || mains.equals(List.of(task.name())) ? "" : task.name();
    }
}
