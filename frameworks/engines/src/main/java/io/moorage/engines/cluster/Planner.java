package io.moorage.engines.cluster;

import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engines.cluster.Instance.Goal;
import io.moorage.engines.model.Component;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.Turn;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.volume.VolumeBinding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a cluster with its definition. It stops the tasks that should not run, and returns those to launch. */
record Planner(Clusters clusters, Cluster cluster, Turn turn) {
    /** The number of a component's instances that wait for offers at once. */
    private static final int WAITING_MAX = 32;

    List<Gang> plan() {
        var components = cluster.phase() == Cluster.Phase.ACTIVE
                ? clusters.spec(cluster).components()
                : Map.<String, Component>of();
        for (var task : clusters.instances(cluster.id())) {
            var component = components.get(task.launch().component());
            if (task.state() == TaskState.TASK_UNREACHABLE
                    && (component == null
                            || (task.namedVolumes().isEmpty()
                                    && (component.volumeMib() == 0 || task.goal() != Goal.RUN)))) {
                // Without a record, the task is killed if its agent returns.
                turn.kill(task);
                clusters.removeInstance(task);
            } else if (component == null) {
                stop(task);
            }
        }
        var launches = new ArrayList<Gang>();
        var volumesInUse = new HashSet<String>();
        for (var component : components.values()) {
            var members = resize(component);
            stopUnwanted(component, members);
            members.forEach(index -> volumesInUse.add(cluster.key(component.name(), index)));
            if (canLaunch(component)) {
                missing(component, members).forEach(index -> launches.add(request(component, index)));
            }
        }
        release(volumesInUse);
        return launches;
    }

    /** Adjusts the permanent members to the count. A new member does not wait for the index of one that is draining. */
    private List<Integer> resize(Component component) {
        var members = clusters.history(cluster.id(), component.name()).members();
        var taken = new HashSet<>(members);
        instances(component)
                .filter(task -> task.goal() == Goal.DRAIN)
                .forEach(task -> taken.add(task.launch().index()));
        var resized = Stream.concat(members.stream(), freeIndexes(taken))
                .limit(component.scaling().count())
                .toList();
        clusters.updateHistory(cluster.id(), component.name(), history -> history.withMembers(resized));
        return resized;
    }

    private void stopUnwanted(Component component, List<Integer> members) {
        var inputs = new TaskFactory(clusters, cluster, component).inputs().entrySet();
        var permanent = Set.copyOf(members);
        int elasticRoom = component.scaling().max() - members.size();
        for (var task :
                instances(component).filter(one -> one.goal() == Goal.RUN).toList()) {
            boolean wanted = permanent.contains(task.launch().index())
                    || (task.launch().elastic() && task.report() != Supervisor.RETIRING && elasticRoom-- > 0);
            if (!wanted && task.ready() && component.program().hooks().containsKey("stop")) {
                drain(task, component.program().stopSeconds());
            } else if (!wanted || !task.launch().inputs().entrySet().containsAll(inputs)) {
                stop(task);
            }
        }
    }

    private boolean canLaunch(Component component) {
        var spec = clusters.spec(cluster);
        var history = clusters.history(cluster.id(), component.name());
        return !history.tooManySetupErrors()
                && history.failure()
                        .filter(failure -> failure.delaysLaunch(turn.now()))
                        .isEmpty()
                && component.uses().stream()
                        .allMatch(name -> clusters.first(cluster.id(), spec.component(name))
                                .isPresent())
                && component.after().stream()
                        .map(spec::component)
                        .allMatch(other -> clusters.ready(cluster.id(), other)
                                >= other.scaling().count());
    }

    private List<Integer> missing(Component component, List<Integer> members) {
        var occupied = instances(component).map(task -> task.launch().index()).collect(Collectors.toSet());
        var taken = new HashSet<>(members);
        taken.addAll(occupied);
        var elastic = freeIndexes(taken).limit(Math.max(0, clusters.desired(cluster, component) - taken.size()));
        return Stream.concat(members.stream().filter(index -> !occupied.contains(index)), elastic)
                .limit(component.task().dependsOnPeers() ? 1 : WAITING_MAX)
                .toList();
    }

    private Gang request(Component component, int index) {
        var key = cluster.key(component.name(), index);
        // A replica can start empty elsewhere. A single instance, such as a NameNode, must not.
        if (component.scaling().scalable()
                && clusters.volumes()
                        .find(key)
                        .filter(volume -> volume.state() == VolumeBinding.State.LOST)
                        .isPresent()) {
            clusters.volumes().destroy(key);
        }
        var history = clusters.history(cluster.id(), component.name());
        var member = cluster.member(
                        component,
                        index,
                        component.revocable() && clusters.evictions().of(key) < Evictions.MAX)
                .withPreferredPorts(history.ports())
                .withExcludedAgents(history.setupErrors().stream()
                        .collect(Collectors.toMap(ComponentHistory.Failure::agentId, error -> "had a setup error")));
        return new Gang(
                key,
                0,
                List.of(member),
                component.task().dependsOnPeers()
                        ? Map.of(
                                component.name(),
                                instances(component)
                                        .map(task -> task.launch().location())
                                        .toList())
                        : Map.of());
    }

    private void release(Set<String> volumesInUse) {
        var volumes = clusters.volumes();
        var prefix = cluster.id() + "/";
        volumes.withPrefix(prefix).stream()
                .map(VolumeBinding::key)
                .filter(key -> !volumesInUse.contains(key))
                .forEach(cluster.phase() == Cluster.Phase.PURGED ? volumes::destroy : volumes::keep);
        if (cluster.phase() != Cluster.Phase.ACTIVE
                && clusters.instances(cluster.id()).isEmpty()
                && volumes.withPrefix(prefix).isEmpty()) {
            clusters.delete(cluster);
        }
    }

    void drain(Instance task, long seconds) {
        kill(task, Goal.DRAIN, Duration.ofSeconds(seconds));
    }

    void stop(Instance task) {
        if (task.goal() != Goal.STOP) {
            kill(
                    task,
                    Goal.STOP,
                    Optional.ofNullable(clusters.spec(cluster)
                                    .components()
                                    .get(task.launch().component()))
                            .map(Component::stopTimeout)
                            .orElse(Component.OLDER_STOP_TIMEOUT));
        }
    }

    private void kill(Instance task, Goal goal, Duration gracePeriod) {
        turn.call(new SchedulerCall.Kill(task.taskId(), Optional.of(task.agentId()), Optional.of(gracePeriod)));
        clusters.putInstance(task.withGoal(goal, turn.now()));
    }

    private Stream<Instance> instances(Component component) {
        return clusters.instances(cluster.id(), component.name()).stream();
    }

    private static Stream<Integer> freeIndexes(Set<Integer> taken) {
        return Stream.iterate(0, index -> index + 1).filter(index -> !taken.contains(index));
    }
}
