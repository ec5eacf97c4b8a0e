package io.moorage.engines.cluster;

import io.moorage.api.TaskState;
import io.moorage.engines.cluster.Instance.Goal;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.FormatTemplates;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.Turn;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.volume.VolumeBinding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a cluster with its definition. It stops the tasks that should not run, and returns those to launch. */
record Planner(Clusters clusters, Cluster cluster, Turn turn) {
    /** The number of a component's instances that wait for offers at once. */
    private static final int WAITING_MAX = 32;

    List<Gang> plan() {
        forgetUnreachable();
        if (cluster.phase() != Cluster.Phase.PURGED) {
            volumes().adopt();
        }
        if (cluster.phase() != Cluster.Phase.ACTIVE) {
            stops().removeAll();
            release(Set.of());
            return List.of();
        }
        boolean wasRunning = running().findAny().isPresent();
        clusters.instances(cluster.id()).stream()
                .filter(task -> clusters.component(task).isEmpty())
                .forEach(stops()::drainUndefined);
        var components = clusters.spec(cluster).components().values();
        var volumesInUse = new HashSet<String>();
        for (var component : components) {
            var members = resize(component);
            stopUnwanted(component, members);
            if (component.scaling().scalable() && !clusters.isPaused(cluster.id())) {
                new RollingUpdate(stops(), new TaskFactory(clusters, cluster, component)).advance(members);
            }
            resize(component).forEach(index -> volumesInUse.add(cluster.key(component.name(), index)));
        }
        var launches = start(components, wasRunning).orElseGet(() -> singles(components));
        release(volumesInUse);
        return launches;
    }

    private void forgetUnreachable() {
        for (var task : clusters.instances(cluster.id())) {
            var component = clusters.component(task).filter(any -> cluster.phase() == Cluster.Phase.ACTIVE);
            if (task.state() == TaskState.TASK_UNREACHABLE
                    && (component.isEmpty()
                            || (task.namedVolumes().isEmpty()
                                    && (component.get().volumeMib() == 0 || task.goal() != Goal.RUN)))) {
                // Without a record, the task is killed if its agent returns.
                turn.kill(task);
                clusters.removeInstance(task);
            }
        }
    }

    /**
     * Adjusts the permanent members to the count. A new member does not wait for the index of one that is draining. Nor does
     * the replacement of a draining worker, which may have to take its data.
     */
    private List<Integer> resize(Component component) {
        var draining = instances(component)
                .filter(task -> task.goal() == Goal.DRAIN)
                .map(task -> task.launch().index())
                .collect(Collectors.toSet());
        var members = members(component).stream()
                .filter(index -> !(component.isMovableWorker() && draining.contains(index)))
                .toList();
        var taken = new HashSet<>(members);
        taken.addAll(draining);
        var resized = Stream.concat(members.stream(), freeIndexes(taken))
                .limit(component.scaling().count())
                .toList();
        clusters.updateHistory(cluster.id(), component.name(), history -> history.withMembers(resized));
        return resized;
    }

    private void stopUnwanted(Component component, List<Integer> members) {
        var factory = new TaskFactory(clusters, cluster, component);
        var earlierSettings = factory.earlierSettings().and(task -> !clusters.isPaused(cluster.id()));
        var earlierAddresses = factory.earlierAddresses();
        var permanent = Set.copyOf(members);
        int elasticRoom = component.scaling().max() - members.size();
        for (var task : instances(component).toList()) {
            if (task.goal() != Goal.RUN) {
                // The stop hook cannot reach a head that has moved.
                if (earlierAddresses.test(task)) {
                    stops().stop(task);
                }
                continue;
            }
            boolean wanted = permanent.contains(task.launch().index())
                    || (task.launch().elastic() && task.report() != Supervisor.RETIRING && elasticRoom-- > 0);
            if (!wanted && component.hasStopHook()) {
                stops().drain(task, component.drainTimeout());
            } else if (!wanted
                    || earlierAddresses.test(task)
                    || (!component.scaling().scalable() && earlierSettings.test(task))) {
                stops().stop(task);
            }
        }
    }

    /**
     * Returns the launches of a cluster that starts, or that a change restarts completely. After a fault, its tasks return singly
     * instead, because a part of the cluster is better than none.
     */
    private Optional<List<Gang>> start(Collection<Component> components, boolean wasRunning) {
        if (running().findAny().isPresent()) {
            if (running().anyMatch(task -> task.state() == TaskState.TASK_RUNNING)) {
                clusters.setStarting(cluster, false);
            }
            return Optional.empty();
        }
        if (wasRunning) {
            clusters.setStarting(cluster, true);
        }
        if (!clusters.isStarting(cluster)) {
            return Optional.empty();
        }
        if (clusters.instances(cluster.id()).stream().anyMatch(this::delaysStart)
                || components.stream().anyMatch(this::awaitsData)
                || components.stream().anyMatch(component -> component.scaling().count() > 0 && isDelayed(component))) {
            return Optional.of(List.of());
        }
        return new Launches(clusters, cluster, volumes()).minimum().map(List::of);
    }

    private boolean awaitsData(Component component) {
        return !component.scaling().scalable()
                && members(component).stream().anyMatch(index -> volumes().isPending(component, index));
    }

    /** A task that is stopping still holds the place of a member. */
    private boolean delaysStart(Instance task) {
        return clusters.component(task)
                .filter(component -> members(component).contains(task.launch().index()))
                .filter(component ->
                        task.goal() == Goal.STOP || !component.scaling().scalable())
                .isPresent();
    }

    private List<Gang> singles(Collection<Component> components) {
        var launches = new ArrayList<Gang>();
        for (var component : components) {
            if (canLaunch(component)) {
                missing(component)
                        .forEach(index ->
                                launches.add(new Launches(clusters, cluster, volumes()).single(component, index)));
            }
        }
        return launches;
    }

    private boolean isDelayed(Component component) {
        var history = clusters.history(cluster.id(), component.name());
        return history.tooManySetupErrors()
                || history.failure()
                        .filter(failure -> failure.delaysLaunch(turn.now()))
                        .isPresent();
    }

    private boolean canLaunch(Component component) {
        return !isDelayed(component)
                && component.uses().stream()
                        .map(clusters.spec(cluster)::component)
                        .allMatch(other -> clusters.first(cluster.id(), other).isPresent())
                && clusters.predecessorsReady(cluster, component);
    }

    private List<Integer> missing(Component component) {
        var members = members(component);
        var occupied = instances(component).map(task -> task.launch().index()).collect(Collectors.toSet());
        var taken = new HashSet<>(members);
        taken.addAll(occupied);
        long replaced = component.isMovableWorker()
                ? instances(component).filter(this::needsReplacement).count()
                : 0;
        var elastic =
                freeIndexes(taken).limit(Math.max(0, clusters.desired(cluster, component) - taken.size() + replaced));
        return Stream.concat(members.stream().filter(index -> !occupied.contains(index)), elastic)
                .filter(index -> !volumes().isPending(component, index))
                .limit(component.task().dependsOnPeers() ? 1 : WAITING_MAX)
                .toList();
    }

    /** A worker that is idle or gives way to other work is not replaced while it drains. */
    private boolean needsReplacement(Instance task) {
        return task.goal() == Goal.DRAIN
                && task.report() != Supervisor.RETIRING
                && clusters.handOvers(cluster.id())
                        .filter(history -> history.tasks().contains(task.taskId()))
                        .isEmpty();
    }

    private void release(Set<String> volumesInUse) {
        var volumes = clusters.volumes();
        var prefix = Cluster.keyPrefix(cluster.id());
        volumes.withPrefix(prefix).stream()
                .map(VolumeBinding::key)
                .filter(key -> !volumesInUse.contains(key))
                .forEach(cluster.phase() == Cluster.Phase.PURGED ? volumes::destroy : volumes::keep);
        // Only the stored cluster knows the name that it gave to a volume.
        boolean keepsName = cluster.phase() == Cluster.Phase.REMOVED
                && (FormatTemplates.namesVolumes(cluster.template()) || clusters.hasOwnVolumes(cluster));
        if (cluster.phase() != Cluster.Phase.ACTIVE
                && !keepsName
                && clusters.instances(cluster.id()).isEmpty()
                && volumes.withPrefix(prefix).isEmpty()
                && (cluster.phase() == Cluster.Phase.PURGED
                        || !clusters.records().exist(cluster.id()))) {
            clusters.delete(cluster);
        }
    }

    private InstanceVolumes volumes() {
        return new InstanceVolumes(clusters, cluster, turn);
    }

    private Stops stops() {
        return new Stops(clusters, cluster, turn);
    }

    private List<Integer> members(Component component) {
        return clusters.history(cluster.id(), component.name()).members();
    }

    private Stream<Instance> running() {
        return clusters.instances(cluster.id()).stream().filter(task -> task.goal() == Goal.RUN);
    }

    private Stream<Instance> instances(Component component) {
        return clusters.instances(cluster.id(), component.name()).stream();
    }

    private static Stream<Integer> freeIndexes(Set<Integer> taken) {
        return Stream.iterate(0, index -> index + 1).filter(index -> !taken.contains(index));
    }
}
