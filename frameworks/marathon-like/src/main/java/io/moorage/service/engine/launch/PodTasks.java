package io.moorage.service.engine.launch;

import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.PodDefinition;
import io.moorage.workload.spec.TaskBuilder;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The builder of the task group of one pod instance. */
public record PodTasks(App app, Instance instance, List<Integer> hostPorts) {
    public SchedulerCall.LaunchGroup build() {
        var pod = app.definition().pod().orElseThrow();
        var definitions = app.definition().tasks();
        // The executor holds the ports, because they stay published until the last container terminates.
        var resources = pod.executor()
                .toResources()
                .with(Resources.PORTS, PortAssignment.ranges(instance.place().ports()));
        return new SchedulerCall.LaunchGroup(
                ExecutorInfo.builtIn(new ExecutorId(instance.id()), resources),
                IntStream.range(0, definitions.size())
                        .mapToObj(i -> task(
                                pod.containers().get(i),
                                definitions.get(i),
                                instance.taskIds().get(i)))
                        .toList());
    }

    private TaskInfo task(PodDefinition.Container container, AppDefinition definition, TaskId taskId) {
        var networking = definition.networking();
        var env = TaskEnvironment.ofContainer(
                app,
                container.name(),
                definition,
                taskId.value(),
                instance.place().host(),
                hostPorts);
        var task = new TaskBuilder(definition.launchSpec(), env)
                .ports(
                        PortAssignment.ranges(List.of()),
                        InstanceTask.mappings(networking, hostPorts, container.ports()::contains));
        var ports = networking.reachable(hostPorts);
        return InstanceTask.configure(task.build(taskId, container.name(), instance.agentId()), definition, ports, task)
                .discovery(InstanceTask.discovery(app, ports, container.ports()::contains))
                .sharedDirectories(container.directories())
                .labels(labels(container, definition))
                .build();
    }

    /** Only the field {@code kind} decides, whatever labels the user has set. */
    private static SortedMap<String, String> labels(PodDefinition.Container container, AppDefinition definition) {
        var labels = new TreeMap<>(definition.labels());
        labels.remove(GroupMemberKind.LABEL);
        if (container.kind() != GroupMemberKind.MAIN) {
            labels.put(GroupMemberKind.LABEL, container.kind().labelValue());
        }
        return labels;
    }
}
