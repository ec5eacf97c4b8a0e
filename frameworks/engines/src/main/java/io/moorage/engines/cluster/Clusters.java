package io.moorage.engines.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.api.WorkloadIds;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engines.model.ClusterReader;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.DemandCodes;
import io.moorage.engines.model.StoredForm;
import io.moorage.engines.records.EngineRecords;
import io.moorage.engines.template.Supervisor;
import io.moorage.framework.state.VolumeLosses;
import io.moorage.workload.Turn;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import io.moorage.workload.task.InstanceTracker;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeOwner;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plugin's durable state. It tracks which clusters have changed, so that a turn plans only those. */
public final class Clusters implements VolumeOwner {
    /** The stored times that a step of the clock must move. */
    public static final List<StoredTime> TIMES = List.of(
            StoredTime.past("task/", "/fields/since"),
            new StoredTime("component/", "/fields/failure/backoff/notBefore", record -> TaskUpdates.BACKOFF.max()));

    private final boolean amongPreviousMasters;
    private final StateStore store;
    private final StateTable<Cluster> clusters;
    private final StateTable<ComponentHistory> histories;
    private final StateTable<Instance> tasks;
    private final StateTable<HandOverHistory> handOvers;
    private final StateTable<ClusterRegions.Region> regions;
    private final StateTable<Starting> starting;
    private final StateTable<Paused> paused;
    private final ImagePins images;
    private final PersistentVolumes volumes;
    private final VolumeLosses losses;
    private final EngineRecords records;
    private final WorkerEvictions evictions;
    private final RoleUse roles = new RoleUse();
    private final InstanceTracker<String, Instance> tracker =
            new InstanceTracker<>(task -> task.launch().cluster());
    private final Map<String, ClusterSpec> specs = new HashMap<>();
    /** The separate demands that each task has reported, by component. Not stored, because tasks repeat them. */
    private final Map<TaskId, Map<String, Integer>> demands = new HashMap<>();

    private final Map<AgentId, ClusterAgent> agents = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();
    private final Mailboxes mailboxes = new Mailboxes(this);
    private final EngineRoutes routes = new EngineRoutes(this);

    /** The stored record of a cluster whose minimum must start together. It is deleted once a task runs. */
    public record Starting(String cluster) {}

    /** The stored record of a cluster whose updates a user has paused. */
    public record Paused(String cluster) {}

    /** With {@code amongPreviousMasters}, a master of the previous release can still take over. */
    public Clusters(Map<String, Blob> stored, boolean amongPreviousMasters) {
        this.amongPreviousMasters = amongPreviousMasters;
        store = new StateStore(stored);
        clusters = store.table("cluster", Cluster.class);
        histories = store.table("component", ComponentHistory.class);
        tasks = store.table("task", Instance.class);
        handOvers = store.table("handovers", HandOverHistory.class);
        regions = store.table("region", ClusterRegions.Region.class);
        starting = store.table("starting", Starting.class);
        paused = store.table("paused", Paused.class);
        images = new ImagePins(this, store.table("images", ImagePins.Digests.class));
        for (var table : List.of(clusters, histories, tasks)) {
            if (!table.unreadable().isEmpty()) {
                // Continuing could start a second NameNode, or give one tenant's volumes to another.
                throw new IllegalStateException(
                        "Cannot read the records %s. Restore a backup.".formatted(table.unreadable()));
            }
        }
        List.copyOf(all().values())
                .forEach(cluster -> clusters.put(
                        cluster.id(), cluster.with(cluster.source().migrated(cluster.id(), cluster.role()))));
        volumes = new PersistentVolumes("engines", store, roles);
        losses = new VolumeLosses(store, volumes);
        records = new EngineRecords(store);
        evictions = new WorkerEvictions(store.table("evictions", WorkerEvictions.Count.class));
        all().values().forEach(cluster -> roles.add(claim(cluster)));
        tasks.all().values().forEach(tracker::put);
        tasks.all().values().forEach(this::recordDemand);
    }

    public Map<String, Cluster> all() {
        return clusters.all();
    }

    public EngineRecords records() {
        return records;
    }

    public EngineRoutes routes() {
        return routes;
    }

    public VolumeLosses losses() {
        return losses;
    }

    public Optional<Cluster> find(String id) {
        return clusters.get(id);
    }

    public ClusterSpec spec(Cluster cluster) {
        return specs.computeIfAbsent(
                cluster.id(),
                id -> ClusterReader.read(cluster.template(), cluster.definition(), new Problems(Dialect.NATIVE)));
    }

    /** Returns whether the cluster's instances have named volumes of their own, which only its stored record leads to. */
    public boolean hasOwnVolumes(Cluster cluster) {
        return spec(cluster).hasVolumes();
    }

    private RoleClaim claim(Cluster cluster) {
        return RoleClaim.of(cluster.role()).withRevocable(spec(cluster).revocable());
    }

    /** Stores a cluster and clears its failures and the evictions of waiting workers, so that all are tried again. */
    public void put(Cluster cluster) {
        var before = find(cluster.id()).map(this::claim);
        if (!exists(cluster.id())) {
            setStarting(cluster, true);
        }
        var running = find(cluster.id())
                .filter(stored -> exists(stored.id()) && !hasNeverWorked(stored))
                .map(this::spec);
        clusters.put(cluster.id(), cluster);
        specs.remove(cluster.id());
        if (cluster.phase() != Cluster.Phase.ACTIVE) {
            paused.remove(cluster.id());
        }
        running.ifPresentOrElse(spec -> images.change(cluster, spec, spec(cluster)), () -> images.forget(cluster));
        roles.add(claim(cluster));
        before.ifPresent(roles::remove);
        evictions.resetExcept(
                cluster,
                instances(cluster.id()).stream()
                        .map(task -> cluster.key(
                                task.launch().component(), task.launch().index()))
                        .collect(Collectors.toSet()));
        historiesOf(cluster).forEach((key, history) -> histories.put(key, history.withoutFailures()));
        handOvers.remove(cluster.id());
        changed.add(cluster.id());
    }

    /** Stores another value of the field {@code source}, and keeps the cluster's failures. */
    public void setSource(Cluster cluster, String source) {
        var definition = cluster.definition().<ObjectNode>deepCopy().put("source", source);
        clusters.put(cluster.id(), cluster.with(new StoredForm(cluster.template(), definition)));
        specs.remove(cluster.id());
        changed.add(cluster.id());
    }

    /** Returns the digests that a cluster runs, by tag. */
    public Map<String, String> digests(Cluster cluster) {
        return images.digests(cluster);
    }

    public void pinImages(Cluster cluster, Map<String, String> digests) {
        images.set(cluster, digests);
    }

    /** The tag of such a cluster's image may have been corrected. */
    private boolean hasNeverWorked(Cluster cluster) {
        return hasGivenUp(cluster) && instances(cluster.id()).stream().noneMatch(Instance::ready);
    }

    void delete(Cluster cluster) {
        images.forget(cluster);
        clusters.remove(cluster.id());
        regions.remove(cluster.id());
        setStarting(cluster, false);
        losses.forget(cluster.id());
        records.delete(cluster.id());
        roles.remove(claim(cluster));
        evictions.resetExcept(cluster, Set.of());
        specs.remove(cluster.id());
        historiesOf(cluster).keySet().forEach(histories::remove);
        handOvers.remove(cluster.id());
    }

    public boolean isPaused(String id) {
        return paused.get(id).isPresent();
    }

    public void setPaused(String id, boolean pause) {
        if (pause) {
            paused.put(id, new Paused(id));
        } else {
            paused.remove(id);
        }
        changed.add(id);
    }

    boolean isStarting(Cluster cluster) {
        return starting.get(cluster.id()).isPresent();
    }

    void setStarting(Cluster cluster, boolean starts) {
        if (starts) {
            starting.put(cluster.id(), new Starting(cluster.id()));
        } else if (isStarting(cluster)) {
            starting.remove(cluster.id());
        }
    }

    private Map<String, ComponentHistory> historiesOf(Cluster cluster) {
        var prefix = Cluster.keyPrefix(cluster.id());
        return new TreeMap<>(histories.all().subMap(prefix, prefix + "~"));
    }

    /** Returns whether a component is not tried again, at all or on some agent, until the next {@link #put}. */
    public boolean hasGivenUp(Cluster cluster) {
        return historiesOf(cluster).values().stream()
                .anyMatch(history -> !history.setupErrors().isEmpty()
                        || history.failure()
                                .filter(ComponentHistory.Failure::permanent)
                                .isPresent());
    }

    public ComponentHistory history(String cluster, String component) {
        return histories.get(Cluster.keyPrefix(cluster) + component).orElse(ComponentHistory.NONE);
    }

    void updateHistory(String cluster, String component, UnaryOperator<ComponentHistory> change) {
        histories.put(Cluster.keyPrefix(cluster) + component, change.apply(history(cluster, component)));
    }

    public Optional<HandOverHistory> handOvers(String cluster) {
        return handOvers.get(cluster);
    }

    void recordHandOver(Instance task, Instant now) {
        var before = handOvers(task.launch().cluster()).orElse(new HandOverHistory(0, now, List.of()));
        var leaving = Stream.concat(before.tasks().stream(), Stream.of(task.taskId()))
                .filter(id -> instance(id).isPresent())
                .toList();
        handOvers.put(task.launch().cluster(), new HandOverHistory(before.count() + 1, now, leaving));
    }

    Optional<Instance> instance(TaskId id) {
        return tasks.get(id.value());
    }

    public List<Instance> instances(String cluster) {
        return tracker.of(cluster);
    }

    List<Instance> instances(String cluster, String component) {
        return instances(cluster).stream()
                .filter(task -> task.launch().component().equals(component))
                .toList();
    }

    /** Returns a task's component, unless the definition no longer has it. */
    Optional<Component> component(Instance task) {
        return find(task.launch().cluster())
                .map(cluster -> spec(cluster).components().get(task.launch().component()));
    }

    /** Returns the component of a worker that may finish its work when its agent is needed. A revocable one may not. */
    Optional<Component> finishingWorker(Instance task) {
        var cluster = find(task.launch().cluster()).orElseThrow();
        return component(task)
                .filter(component -> component.scaling().scalable()
                        && component.hasStopHook()
                        && !evictions.revocable(
                                cluster, component, task.launch().index()));
    }

    /** Returns whether the components in {@code after} are ready. */
    boolean predecessorsReady(Cluster cluster, Component component) {
        return component.after().stream()
                .map(spec(cluster)::component)
                .allMatch(other -> ready(cluster.id(), other) >= other.scaling().count());
    }

    /** Returns an instance of the component that is not being stopped. */
    public Optional<Instance> first(String cluster, Component component) {
        return instances(cluster, component.name()).stream()
                .filter(task -> task.goal() == Instance.Goal.RUN)
                .findFirst();
    }

    public int ready(String cluster, Component component) {
        return (int) instances(cluster, component.name()).stream()
                .filter(Instance::ready)
                .count();
    }

    /** Returns the number of instances to run. Falling demand stops none, because elastic instances leave by themselves. */
    public int desired(Cluster cluster, Component component) {
        var scaling = component.scaling();
        int demand = scaling.demandFrom()
                .flatMap(source -> first(cluster.id(), spec(cluster).component(source)))
                .map(source -> demand(cluster, source, component))
                .orElse(0);
        return Math.clamp(Math.max(demand, running(cluster, component)), scaling.count(), scaling.max());
    }

    private int demand(Cluster cluster, Instance source, Component component) {
        return spec(cluster).component(source.launch().component()).scaling().separateDemands()
                ? demands.getOrDefault(source.taskId(), Map.of()).getOrDefault(component.name(), 0)
                : Supervisor.demand(source.report());
    }

    /** Remembers the demand in a report. */
    private void recordDemand(Instance task) {
        var cluster = find(task.launch().cluster());
        var source =
                cluster.map(known -> spec(known).components().get(task.launch().component()));
        if (task.ready()
                && Supervisor.isDemand(task.report())
                && source.isPresent()
                && source.get().scaling().separateDemands()) {
            int code = Supervisor.demand(task.report());
            demands.computeIfAbsent(task.taskId(), id -> new HashMap<>())
                    .putAll(task.launch()
                            .terms()
                            .flatMap(Instance.Terms::demandCodes)
                            .map(codes -> codes.decodeOpenEnded(code))
                            .orElseGet(() -> DemandCodes.of(spec(cluster.orElseThrow()), source.get())
                                    .decode(code)));
        }
    }

    /** Returns the number of instances that are not being stopped. */
    int running(Cluster cluster, Component component) {
        return (int) instances(cluster.id(), component.name()).stream()
                .filter(task -> task.goal() == Instance.Goal.RUN)
                .count();
    }

    void putInstance(Instance task) {
        tasks.put(task.taskId().value(), task);
        recordDemand(task);
        if (!tracker.put(task).equals(Optional.of(task))) {
            changed.add(task.launch().cluster());
        }
    }

    void removeInstance(Instance task) {
        tasks.remove(task.taskId().value());
        tracker.remove(task);
        demands.remove(task.taskId());
        mailboxes.forget(task);
        changed.add(task.launch().cluster());
    }

    @Override
    public boolean exists(String workload) {
        return find(workload)
                .filter(cluster -> cluster.phase() == Cluster.Phase.ACTIVE)
                .isPresent();
    }

    @Override
    public Optional<String> workloadOf(String key) {
        return VolumeOwner.super.workloadOf(key).map(WorkloadIds::ofFlat);
    }

    @Override
    public void volumesChanged() {
        markAllChanged();
    }

    void markChanged(String cluster) {
        changed.add(cluster);
    }

    void markAllChanged() {
        changed.addAll(all().keySet());
    }

    List<Cluster> changed() {
        return changed.stream().flatMap(id -> find(id).stream()).toList();
    }

    public PersistentVolumes volumes() {
        return volumes;
    }

    public boolean amongPreviousMasters() {
        return amongPreviousMasters;
    }

    ImagePins images() {
        return images;
    }

    void followAgents(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            agents.clear();
        } else if (event instanceof SchedulerEvent.AgentsChanged changed) {
            changed.removed().forEach(agents::remove);
            changed.agents().forEach(agent -> agents.put(agent.id(), agent));
        }
    }

    Map<AgentId, ClusterAgent> agents() {
        return agents;
    }

    Mailboxes mailboxes() {
        return mailboxes;
    }

    StateTable<ClusterRegions.Region> regions() {
        return regions;
    }

    public WorkerEvictions evictions() {
        return evictions;
    }

    public RoleUse roles() {
        return roles;
    }

    InstanceTracker<String, Instance> tracker() {
        return tracker;
    }

    void flush(Turn turn) {
        routes.settle(turn, changed);
        changed.clear();
        store.flush(turn);
    }
}
