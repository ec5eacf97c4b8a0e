package io.moorage.engines;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskState;
import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.Controller;
import io.moorage.engines.cluster.Instance;
import io.moorage.engines.cluster.PortProtection;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.Placeholders;
import io.moorage.engines.model.Variables;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.Workload.State;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the report on a cluster that the CLI and the web UI show. */
record ClusterReport(Clusters clusters, Controller controller, Cluster cluster, Instant now) {
    /** The step of elapsed times. A changing message keeps {@code moor run} waiting; the supervisor limits each wait. */
    private static final int STEP_SECONDS = 15;

    Workload build() {
        var report = new Workload(cluster.id(), cluster.role())
                .definition(cluster.definition().<ObjectNode>deepCopy())
                .portsProtected(!PortProtection.of(cluster).isOpen());
        var instances = clusters.instances(cluster.id());
        instances.forEach(task -> addTask(report, task));
        if (clusters.spec(cluster).revocable()) {
            report.revocable(clusters.evictions().total(cluster));
        }
        clusters.volumes()
                .withPrefix(Cluster.keyPrefix(cluster.id()))
                .forEach(volume -> report.volumeOn(volume.agentId()));
        if (cluster.phase() != Cluster.Phase.ACTIVE) {
            return instances.isEmpty()
                    ? report.state(State.SUCCEEDED)
                            .message(
                                    "Stopped, and its data is kept. Restart it with 'moor run', or delete the data with 'moor rm %s --purge'."
                                            .formatted(cluster.id()))
                    : stopping(report, instances);
        }
        var spec = clusters.spec(cluster);
        var progress =
                instances.stream().flatMap(task -> activity(task).stream()).findFirst();
        if (progress.isPresent()) {
            report.state(State.STARTING);
        }
        for (var component : spec.components().values()) {
            var waiting = addComponent(report, component);
            progress = waiting.isPresent() ? waiting : progress;
        }
        var job = JobReport.of(clusters, cluster, now);
        if (progress.isEmpty() && job.isPresent()) {
            progress = job.get().message();
            Optional.of(job.get().state()).filter(state -> state != State.READY).ifPresent(report::state);
        }
        job.ifPresent(found -> found.notes().forEach(report::note));
        new FailureReport(clusters, cluster, now).addTo(report, progress);
        addNotes(report, instances);
        if (job.filter(found -> found.state() != State.READY).isEmpty()
                && spec.components().values().stream().allMatch(component -> isUsable(component, instances))) {
            report.scaling();
        }
        var variables = new HashMap<>(Map.of(Variables.CLUSTER_ID, cluster.id()));
        for (var component : spec.components().values()) {
            clusters.first(cluster.id(), component).ifPresent(first -> {
                variables.putAll(first.launch().address());
                variables.put(Variables.taskOf(component), first.taskId().value());
            });
        }
        spec.endpoints()
                .forEach((name, text) ->
                        Placeholders.fill(text, variables).ifPresent(address -> report.endpoint(name, address)));
        PortProtection.usableHints(cluster, spec)
                .forEach((title, text) ->
                        Placeholders.fill(text, variables).ifPresent(command -> report.hint(title, command)));
        return clusters.routes().describe(cluster.id(), report);
    }

    private Workload stopping(Workload report, List<Instance> instances) {
        instances.stream()
                .filter(task -> task.goal() == Instance.Goal.DRAIN)
                .findFirst()
                .ifPresent(task -> report.message("Waiting for the work of %s%s; 'moor rm %s --force' stops it now%s"
                        .formatted(task.launch().name(), elapsed(task), cluster.id(), stopHint(task))));
        return report.state(State.STOPPING);
    }

    /** Returns whether a component lacks at most some workers. */
    private boolean isUsable(Component component, List<Instance> instances) {
        boolean needed = component.scaling().count() > 0;
        return !needed
                || instances.stream()
                        .anyMatch(task ->
                                task.ready() && task.launch().component().equals(component.name()));
    }

    private void addNotes(Workload report, List<Instance> instances) {
        if (instances.stream()
                .anyMatch(task -> PortProtection.reliesOnLoopback(cluster, clusters.spec(cluster), task))) {
            report.note("It listens on loopback without authentication, so the other users of its host can connect.");
        }
        clusters.volumes().adoptions().explain(cluster.id()).ifPresent(report::note);
        clusters.handOvers(cluster.id())
                .ifPresent(history -> report.note("Workers handed over to other work: %d, the last at %s."
                        .formatted(history.count(), history.last().truncatedTo(ChronoUnit.SECONDS))));
        for (var component : clusters.spec(cluster).components().values()) {
            int outdated = controller.outdated(cluster, component);
            if (outdated > 0) {
                report.note(
                        "Instances of '%s' with earlier settings: %d. The next ones stop when all replacements are ready, or with 'moor restart TASK'."
                                .formatted(component.name(), outdated));
            }
        }
        var pinned = instances.stream()
                .filter(Instance::pinned)
                .map(task -> task.launch().name())
                .sorted()
                .toList();
        if (!pinned.isEmpty()) {
            report.note("Pinned by their work, and not handed over: %s.".formatted(String.join(", ", pinned)));
        }
    }

    private void addTask(Workload report, Instance task) {
        var name = task.launch().component();
        int index = task.launch().index();
        var component = clusters.spec(cluster).components().get(name);
        if (component != null && component.revocable() && task.goal() != Instance.Goal.STOP) {
            var evictions = clusters.evictions();
            report.task(
                    name,
                    task.taskId(),
                    task.agentId(),
                    task.state(),
                    evictions.revocable(cluster, component, index),
                    evictions.of(cluster, name, index));
        } else {
            report.task(name, task.taskId(), task.agentId(), task.state());
        }
    }

    /** Adds a component, and returns why it is waiting for an agent if it is. */
    private Optional<String> addComponent(Workload report, Component component) {
        int ready = clusters.ready(cluster.id(), component);
        int desired = clusters.desired(cluster, component);
        if (component.scaling().scalable()) {
            report.scalableComponent(component.name(), ready, desired);
        } else {
            report.component(component.name(), ready, desired);
        }
        var waiting = controller.waiting(cluster, component);
        waiting.ifPresent(report::waiting);
        return waiting.map(work -> String.join(" ", work.sentences()));
    }

    private String stopHint(Instance task) {
        var component = clusters.spec(cluster).components().get(task.launch().component());
        return component == null || component.program().stopHint().isEmpty()
                ? ""
                : ". " + component.program().stopHint();
    }

    private long seconds(Instance task) {
        return Duration.between(task.since(), now).toSeconds() / STEP_SECONDS * STEP_SECONDS;
    }

    private String elapsed(Instance task) {
        return seconds(task) > 0 ? " (%d s)".formatted(seconds(task)) : "";
    }

    private Optional<String> activity(Instance task) {
        var name = task.launch().name();
        long seconds = seconds(task);
        var elapsed = elapsed(task);
        if (task.state() == TaskState.TASK_UNREACHABLE) {
            return Optional.of("The agent of %s is unreachable".formatted(name));
        }
        if (clusters.handOvers(cluster.id())
                .filter(history -> history.tasks().contains(task.taskId()))
                .isPresent()) {
            return Optional.of("Handing over " + name + elapsed + (seconds > 0 ? stopHint(task) : ""));
        }
        return switch (task.goal()) {
            case DRAIN ->
                Optional.of("Decommissioning " + name + elapsed
                        + (seconds < 60
                                ? ""
                                : "; 'moor restart %s --force' stops it now"
                                        .formatted(task.taskId().value()))
                        + (seconds > 0 ? stopHint(task) : ""));
            case STOP -> Optional.of("Stopping " + name);
            case RUN ->
                task.ready()
                        ? Optional.empty()
                        : Optional.of(Supervisor.installedMegabytes(task.report())
                                        .map(size -> "Installing %s on %s: %d MiB"
                                                .formatted(
                                                        clusters.spec(cluster).name(),
                                                        task.launch().ip(),
                                                        size))
                                        .orElse("Starting " + name)
                                + elapsed);
        };
    }
}
