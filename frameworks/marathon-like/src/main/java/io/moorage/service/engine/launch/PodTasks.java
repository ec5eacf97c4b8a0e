package io.moorage.service.engine.launch;

import io.moorage.api.ConfigFile;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Resources;
import io.moorage.api.SecretReference;
import io.moorage.api.SecretRules;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.EntryPort;
import io.moorage.service.model.PodDefinition;
import io.moorage.workload.spec.TaskSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
                        .map(task -> InstanceTask.withStartInterval(app, task))
                        .toList());
    }

    private TaskInfo task(PodDefinition.Container container, AppDefinition definition, TaskId taskId) {
        var networking = definition.networking();
        var declared = EntryPort.declared(app.definition(), hostPorts);
        // The containers share a network, so any one of them can publish the entry port.
        boolean first = taskId.equals(instance.taskIds().getFirst());
        var env = TaskEnvironment.ofContainer(
                app,
                container.name(),
                definition,
                container.ports(),
                taskId.value(),
                instance.place().host(),
                declared);
        var task = InstanceTask.builder(definition, instance, env)
                .ports(
                        PortAssignment.ranges(List.of()),
                        InstanceTask.mappings(
                                EntryPort.addTo(app.definition()),
                                hostPorts,
                                index -> container.ports().contains(index) || (first && index == declared.size())));
        var ports = networking.reachable(declared);
        var built = task.build(taskId, container.name(), instance.agentId());
        var configured = InstanceTask.configure(built, definition, ports, task);
        if (container.restartsAlone()) {
            configured.healthChecks(InstanceTask.enforcedByAgent(definition, ports, task));
        }
        return configured
                .discovery(InstanceTask.discovery(app, ports, container.ports()::contains))
                .configFiles(withInitSecrets(container, built))
                .sharedDirectories(container.directories())
                .maxCompletionTime(container.timeLimit())
                .restartsAlone(container.restartsAlone())
                .labels(InstanceTask.withStopLabels(labels(container, definition), definition, instance))
                .build();
    }

    /**
     * An agent follows secrets only for running containers. So the first main container follows those whose change must run
     * an init container again, through an empty file that inserts none of the values.
     */
    private SortedMap<String, ConfigFile> withInitSecrets(PodDefinition.Container container, TaskInfo built) {
        var containers = app.definition().pod().orElseThrow().containers();
        var first = containers.stream()
                .filter(one -> one.kind() == GroupMemberKind.MAIN)
                .findFirst();
        var followed = new TreeMap<String, SecretReference>();
        containers.stream()
                .filter(one -> one.kind() == GroupMemberKind.INIT && first.equals(Optional.of(container)))
                .flatMap(one -> restarting(one.task().spec()))
                .filter(secret -> !built.followedSecrets().contains(secret))
                .limit(SecretRules.USES_MAX - built.secretReferences().size())
                .forEach(secret -> followed.put(secret.name(), secret));
        var files = new TreeMap<>(built.configFiles());
        if (!followed.isEmpty() && files.size() < ConfigFile.FILES_MAX) {
            files.putIfAbsent(".init-secrets", new ConfigFile("", true, followed, List.of(), Optional.empty()));
        }
        return files;
    }

    private static Stream<SecretReference> restarting(TaskSpec spec) {
        var secrets = spec.secrets();
        var inTemplates = spec.files().values().stream().flatMap(file -> file.secrets().keySet().stream());
        return Stream.concat(
                        Stream.concat(secrets.env().values().stream(), secrets.files().values().stream()), inTemplates)
                .filter(alias -> secrets.onChange().get(alias) instanceof ConfigFile.Restart)
                .flatMap(alias -> Stream.ofNullable(secrets.sources().get(alias)))
                .sorted()
                .map(name -> new SecretReference(
                        name,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new ConfigFile.Restart()),
                        Optional.empty()));
    }

    /** Only the field {@code kind} decides, whatever labels the user has set. */
    private static SortedMap<String, String> labels(PodDefinition.Container container, AppDefinition definition) {
        var labels = new TreeMap<>(definition.labels());
        labels.remove(GroupMemberKind.LABEL);
        labels.remove(GroupMemberKind.FIRST_LABEL);
        if (container.startsFirst()) {
            labels.put(GroupMemberKind.FIRST_LABEL, "true");
        }
        if (container.kind() != GroupMemberKind.MAIN) {
            labels.put(GroupMemberKind.LABEL, container.kind().labelValue());
        }
        return labels;
    }
}
