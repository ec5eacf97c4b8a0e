package io.moorage.service.engine;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.KeptDataRequest;
import io.moorage.framework.model.ImageTag;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tells the agent which image a new instance's task runs, and whose data it continues with. */
record ImageTasks(ServiceState state, App app, Instance instance) {
    TaskInfo complete(TaskInfo task) {
        var container = task.container().filter(ContainerInfo::hasImage);
        if (container.isEmpty()) {
            return task;
        }
        var variables = new TreeMap<>(task.command().environment());
        var behavior = app.definition().behavior();
        if (behavior.keepsImageData()) {
            variables.put(KeptDataRequest.VARIABLE, keptData(task).text());
        } else {
            // The agent trusts this variable to name the service whose data the task gets.
            variables.remove(KeptDataRequest.VARIABLE);
        }
        var completed = variables.equals(task.command().environment()) ? task : withVariables(task, variables);
        var pins = new ImagePins(state);
        return behavior.pinsImages()
                ? ImageTag.pin(completed, pins.digest(app, container.get().image()), pins.resolution(app))
                : completed;
    }

    private static TaskInfo withVariables(TaskInfo task, SortedMap<String, String> variables) {
        var command = task.command();
        return task.toBuilder()
                .command(new CommandInfo(
                        command.shell(),
                        command.value(),
                        command.arguments(),
                        variables,
                        command.uris(),
                        command.user()))
                .build();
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
