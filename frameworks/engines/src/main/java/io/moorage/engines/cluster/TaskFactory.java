package io.moorage.engines.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TaskMailbox;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import io.moorage.api.WorkloadIds;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.DemandCodes;
import io.moorage.engines.model.Variables;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.Turn;
import io.moorage.workload.gang.Assignment;
import io.moorage.workload.spec.TaskBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds and records the tasks of one component. */
record TaskFactory(Clusters clusters, Cluster cluster, Component component) {
    /** The master expects a task to stop within this time, and then looks for other room. */
    private static final Duration PREEMPTION_MAX = Duration.ofMinutes(10);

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
        variables.putAll(PortProtection.variables(
                cluster, spec, Optional.ofNullable(clusters.agents().get(place.agentId()))));
        var terms = terms();
        variables.putAll(variables(terms));
        var gracePeriod = gracePeriod(place);
        var command = Supervisor.command(spec.name(), component.program(), variables);

        var name = cluster.id() + "." + place.member().name();
        var taskId = new TaskId(WorkloadIds.flat(name) + "." + turn.entropy().hex());
        var launch = new Instance.Launch(
                cluster.id(),
                component.name(),
                index,
                elastic,
                place.ip(),
                Variables.address(component, place.ip(), place.ports()),
                place.location(),
                inputs(),
                Optional.of(terms));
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
        var builder = new TaskBuilder(place.member().spec(), variables);
        EngineRoutes.hostPort(cluster, spec, launch.address()).ifPresent(builder::routed);
        var task = builder.command(command)
                .workload(cluster.id())
                .excluding(place.member().excludedAgents().keySet())
                .build(taskId, name, place.agentId());
        var pinned = clusters.images().pin(cluster, component, task);
        // After a stop hook, the engine's daemons have not seen SIGTERM, and would hold the task until the end of its
        // drain.
        var settings = TaskSettings.of(pinned)
                .withStop(
                        component.program().hooks().containsKey("stop"),
                        Optional.of(component.stopTimeout()).filter(timeout -> !timeout.equals(gracePeriod)));
        return withSecretsAndLabels(pinned, settings, terms)
                .check(Optional.of(Supervisor.check(
                        place.member().spec(), component.scaling().separateDemands())))
                .killGracePeriod(Optional.of(gracePeriod))
                .build();
    }

    private Instance.Terms terms() {
        boolean waits = !clusters.predecessorsReady(cluster, component);
        return new Instance.Terms(
                waits || Variables.readsUpdates(component),
                waits,
                component.scaling().separateDemands() && outlivesWorkers()
                        ? Optional.of(DemandCodes.of(clusters.spec(cluster), component)
                                .widened())
                        : Optional.empty());
    }

    private static Map<String, String> variables(Instance.Terms terms) {
        var variables = new HashMap<String, String>();
        if (terms.mailbox()) {
            variables.put(Variables.UPDATES, TaskMailbox.INBOX);
        }
        if (terms.waits()) {
            variables.put("ENGINE_WAITS", "true");
        }
        terms.demandCodes().ifPresent(codes -> variables.put(Variables.DEMANDS, codes.toString()));
        return variables;
    }

    /** Returns the grace period of the kills that the scheduler does not send, such as a preemption. */
    private Duration gracePeriod(Assignment place) {
        return component.isMovableWorker() && !place.member().spec().claim().revocable()
                ? Collections.max(List.of(
                        component.stopTimeout(), Collections.min(List.of(component.handOverTimeout(), PREEMPTION_MAX))))
                : component.stopTimeout();
    }

    private TaskInfoBuilder withSecretsAndLabels(TaskInfo task, TaskSettings settings, Instance.Terms terms) {
        var files = new TreeMap<>(task.secretFiles());
        var labels = new TreeMap<>(task.labels());
        if (terms.mailbox()) {
            labels.put(TaskMailbox.LABEL, "true");
        }
        var generated = new ArrayList<>(settings.generatedSecrets());
        for (var name : component.generatedSecrets()) {
            var reference = new SecretReference("generated/" + cluster.id() + "/" + name, Optional.empty());
            if (files.putIfAbsent(name, reference) == null) {
                generated.add(reference.name());
            }
        }
        return task.toBuilder().secretFiles(files).labels(labels).settings(settings.withGeneratedSecrets(generated));
    }

    /** Tests for other settings than the current ones. A head that was launched with fixed sizes stays until those change. */
    Predicate<Instance> earlierSettings() {
        var current = List.of(settings(outlivesWorkers()), settings(false));
        return task -> !current.contains(task.launch().inputs().getOrDefault(component.name(), ""));
    }

    /** Tests for another address of a dependency than its current one. */
    Predicate<Instance> earlierAddresses() {
        var current = addresses().entrySet();
        return task -> !task.launch().inputs().entrySet().containsAll(current);
    }

    private boolean outlivesWorkers() {
        return !Variables.needsFixedSizes(clusters.spec(cluster), component);
    }

    /** Returns digests of what a task would be given now, by component. */
    private Map<String, String> inputs() {
        var inputs = addresses();
        inputs.put(component.name(), settings(outlivesWorkers()));
        return inputs;
    }

    private String settings(boolean withoutSizes) {
        var spec = clusters.spec(cluster);
        var settings = new HashMap<String, String>();
        if (!withoutSizes) {
            settings.putAll(Variables.demandedSizes(spec, component));
        } else if (component.scaling().separateDemands()) {
            // A running task has no codes for a further component.
            spec.scaledBy(component).forEach(other -> settings.put("demand " + other.name(), ""));
        }
        settings.put("digest", component.digest());
        EngineRoutes.variable(cluster, spec, component).ifPresent(port -> settings.put("routed", port));
        settings.put("user", cluster.users().getOrDefault(component.name(), ""));
        if (cluster.protect()) {
            settings.put("protected", "true");
        } else if (cluster.closed()) {
            settings.put("closed", "true");
        }
        return digest(settings);
    }

    /** Returns the digests of the dependencies' addresses. One that is down has no entry. */
    private Map<String, String> addresses() {
        var inputs = new HashMap<String, String>();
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
