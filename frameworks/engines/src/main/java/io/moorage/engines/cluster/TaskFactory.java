package io.moorage.engines.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TaskState;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.Variables;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.Turn;
import io.moorage.workload.gang.Assignment;
import io.moorage.workload.spec.TaskBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Builds and records the tasks of one component. */
record TaskFactory(Clusters clusters, Cluster cluster, Component component) {

    TaskInfo launch(Turn turn, Assignment place) {
        var spec = clusters.spec(cluster);
        var history = clusters.history(cluster.id(), component.name());
        int index = place.member().index();
        boolean elastic = !history.members().contains(index);
        var variables = Variables.ofTask(
                spec,
                component,
                cluster.id(),
                index,
                elastic,
                history.readyDigest().isEmpty());
        variables.putAll(Variables.ownAddress(component, place.ip(), place.ports()));
        dependencies().forEach(other -> variables.putAll(other.address()));
        if (cluster.protect()) {
            variables.put(PortProtection.REQUEST, "true");
        }
        var command = Supervisor.command(spec.name(), component.program(), variables);

        var name = cluster.id() + "." + place.member().name();
        var taskId = new TaskId(name + "." + turn.entropy().hex());
        var launch = new Instance.Launch(
                cluster.id(),
                component.name(),
                index,
                elastic,
                place.ip(),
                Variables.address(component, place.ip(), place.ports()),
                place.location(),
                inputs());
        clusters.putInstance(new Instance(
                taskId,
                place.agentId(),
                launch,
                TaskState.TASK_STAGING,
                Supervisor.STARTING,
                Instance.Goal.RUN,
                turn.now()));
        if (!component.scaling().scalable()) {
            clusters.updateHistory(cluster.id(), component.name(), stored -> stored.withPorts(place.ports()));
        }
        var task = new TaskBuilder(place.member().spec(), variables)
                .command(command)
                .workload(cluster.id())
                .build(taskId, name, place.agentId());
        return withGeneratedSecrets(task)
                .check(Optional.of(Supervisor.check(
                        place.member().spec(), component.scaling().separateDemands())))
                .killGracePeriod(Optional.of(component.stopTimeout()))
                .build();
    }

    private TaskInfoBuilder withGeneratedSecrets(TaskInfo task) {
        var files = new TreeMap<>(task.secretFiles());
        var labels = new TreeMap<>(task.labels());
        for (var name : component.generatedSecrets()) {
            var reference =
                    new SecretReference(SecretReference.GENERATED_PREFIX + cluster.id() + "/" + name, Optional.empty());
            if (files.putIfAbsent(name, reference) == null) {
                labels.put(SecretReference.GENERATE_LABEL, "true");
            }
        }
        return task.toBuilder().secretFiles(files).labels(labels);
    }

    /** Returns digests of what a task would be given now, by component. A dependency that is down has no entry. */
    Map<String, String> inputs() {
        var inputs = new HashMap<String, String>();
        var settings = new HashMap<>(Variables.demandedSizes(clusters.spec(cluster), component));
        settings.put("digest", component.digest());
        settings.put("user", cluster.users().getOrDefault(component.name(), ""));
        if (cluster.protect()) {
            settings.put("protected", "true");
        }
        inputs.put(component.name(), digest(settings));
        dependencies()
                .filter(other -> !other.address().isEmpty())
                .forEach(other -> inputs.put(other.component(), digest(other.address())));
        return inputs;
    }

    private Stream<Instance.Launch> dependencies() {
        return component.dependencies().stream()
                .flatMap(name ->
                        clusters.first(cluster.id(), clusters.spec(cluster).component(name)).stream())
                .map(Instance::launch);
    }

    private static String digest(Map<String, String> values) {
        return UUID.nameUUIDFromBytes(new TreeMap<>(values).toString().getBytes(UTF_8))
                .toString();
    }
}
