package io.moorage.service.engine;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.framework.state.Quarantine;
import io.moorage.framework.state.VolumeLosses;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.engine.stored.StateKey;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import io.moorage.service.traffic.Traffic;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.task.InstanceTracker;
import io.moorage.workload.volume.PersistentVolumes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * All that this framework knows, in memory, and the only way to change it: each change also becomes a put or a delete. Those
 * wait here until they are flushed into a batch, so that a turn that failed half way loses nothing: the next one carries them.
 */
public final class ServiceState {
    private final SortedMap<String, App> apps = new TreeMap<>();
    /** By {@link GroupPath#prefix}. */
    private final SortedMap<String, Group> groups = new TreeMap<>();

    private final Map<AppId, App> launchVersions = new HashMap<>();
    private final Map<AppId, Lock> locks = new HashMap<>();
    private final Preparations preparations = new Preparations();
    private final List<EngineListener> listeners = new ArrayList<>();
    private final Map<Integer, Integer> servicePortUses = new HashMap<>();
    private final InstanceTracker<AppId, Instance> instances = new InstanceTracker<>(Instance::appId);
    private final InstanceCounts counts = new InstanceCounts();
    private final Map<String, Deployment> deployments = new LinkedHashMap<>();
    private final Map<AppId, AppHistory> histories = new TreeMap<>();
    private final StateWriter writer = new StateWriter();
    private final Notifier notifier = new Notifier();
    private KnownVolumes namedVolumes = new KnownVolumes();
    private final Quarantine quarantine = new Quarantine(writer, StateCodec.VERSION);
    private final AppVersions versions = new AppVersions(writer, quarantine);
    private final ChangeLog changes = new ChangeLog(writer, quarantine);
    private final SharedAppParts parts = new SharedAppParts();
    private final RoleUse roles = new RoleUse();
    private final RouteOwners routes = new RouteOwners();
    private final Traffic traffic = new Traffic();
    private final Set<AppId> touched = new TreeSet<>();
    /** The roles of deleted apps that are still stopping. After a failover, tenants no longer see those. */
    private final Map<AppId, Role> deletedRoles = new HashMap<>();
    /** The deleted app that last had each service port. */
    private final Map<Integer, AppId> deletedPorts = new HashMap<>();

    private final StateStore volumeStore;
    private final StateStore moveStore;
    private final PersistentVolumes volumes;
    private final VolumeLosses losses;

    private ServiceDefaults defaults = ServiceDefaults.INITIAL;

    private record Lock(Deployment deployment, Deployment.Step step) {}

    ServiceState(StateStore volumeStore, StateStore moveStore) {
        this.moveStore = moveStore;
        this.volumeStore = volumeStore;
        volumes = new PersistentVolumes("marathon", volumeStore, roles);
        losses = new VolumeLosses(volumeStore, volumes);
    }

    public void use(ServiceDefaults chosen) {
        defaults = chosen;
        volumes.detached().retainFor(chosen.volumeRetention());
    }

    public ServiceDefaults defaults() {
        return defaults;
    }

    StateStore moveStore() {
        return moveStore;
    }

    PersistentVolumes volumes() {
        return volumes;
    }

    public RouteOwners routes() {
        return routes;
    }

    public Traffic traffic() {
        return traffic;
    }

    public VolumeLosses losses() {
        return losses;
    }

    public Notifier notifier() {
        return notifier;
    }

    public void listen(EngineListener listener) {
        listeners.add(listener);
    }

    List<EngineListener> listeners() {
        return listeners;
    }

    AppVersions appVersions() {
        return versions;
    }

    ChangeLog changes() {
        return changes;
    }

    /** Returns the version of the app's next instances. It is an earlier one while a deployment is on hold. */
    Optional<App> launchVersion(AppId id) {
        return Optional.ofNullable(launchVersions.get(id)).or(() -> app(id));
    }

    void launchAs(AppId id, Optional<App> earlier) {
        earlier.ifPresent(app -> roles.add(app.definition().roles().role()));
        Optional.ofNullable(launchVersions.remove(id))
                .ifPresent(app -> roles.remove(app.definition().roles().role()));
        earlier.ifPresent(app -> launchVersions.put(id, app));
    }

    Optional<Group> group(GroupPath path) {
        return Optional.ofNullable(groups.get(path.prefix()));
    }

    /** Returns the stored settings of the group and of those below it. */
    Collection<Group> groups(GroupPath path) {
        return Collections.unmodifiableCollection(
                (path.equals(GroupPath.ROOT) ? groups : path.within(groups)).values());
    }

    /** The roles of all apps. */
    RoleUse roles() {
        return roles;
    }

    Role role(AppId id) {
        return launchVersion(id).map(app -> app.definition().roles().role()).orElse(Role.DEFAULT);
    }

    public Collection<App> apps() {
        return Collections.unmodifiableCollection(apps.values());
    }

    Collection<App> apps(GroupPath path) {
        return Collections.unmodifiableCollection(path.within(apps).values());
    }

    public Optional<App> app(AppId id) {
        return Optional.ofNullable(apps.get(id.value()));
    }

    /** Oldest first, the current one included. */
    public List<Instant> versions(AppId id) {
        return versions.oldestFirst(id);
    }

    /** The app as it was in a version; empty if that version is unknown or unreadable. */
    public Optional<App> version(AppId id, Instant version) {
        return app(id).filter(app -> app.version().equals(version)).or(() -> versions.read(id, version));
    }

    /** Returns the version with which an instance was launched, or else the current one. */
    public Optional<App> launched(Instance instance) {
        var current = app(instance.appId());
        return current.filter(app -> app.matches(instance))
                .or(() -> version(instance.appId(), instance.version()))
                .or(() -> current);
    }

    /** How often a service port occurs in the current definitions. */
    int servicePortUses(int port) {
        return servicePortUses.getOrDefault(port, 0);
    }

    /** Returns whether another app would get the service port back if its removal were undone. */
    boolean isKeptForUndo(int port, AppId asking) {
        var owner = deletedPorts.get(port);
        return owner != null
                && !owner.equals(asking)
                && deletedRoles.containsKey(owner)
                && app(owner).isEmpty();
    }

    public Optional<Instance> instance(TaskId id) {
        return instances.find(id);
    }

    public Collection<Instance> instances() {
        return instances.all();
    }

    InstanceTracker<AppId, Instance> tracker() {
        return instances;
    }

    /** In order of launch. */
    public int instanceCount(AppId id) {
        return instances.count(id);
    }

    public List<Instance> instances(AppId id) {
        return instances.of(id);
    }

    public Collection<Deployment> deployments() {
        return Collections.unmodifiableCollection(deployments.values());
    }

    Optional<Deployment> deployment(String id) {
        return Optional.ofNullable(deployments.get(id));
    }

    public List<Deployment> deploymentsOf(AppId id) {
        return deploymentOf(id).stream().toList();
    }

    public Optional<Deployment> deploymentOf(AppId id) {
        return Optional.ofNullable(locks.get(id)).map(Lock::deployment);
    }

    /** Returns the app's step in the deployment that locks it. */
    public Optional<Deployment.Step> stepOf(AppId id) {
        return Optional.ofNullable(locks.get(id)).map(Lock::step);
    }

    public AppHistory history(AppId id) {
        return histories.getOrDefault(id, AppHistory.NONE);
    }

    /** Returns the records that could not be read. */
    public Quarantine quarantine() {
        return quarantine;
    }

    boolean quarantined(AppId id) {
        return quarantine.contains(StateKey.APP.of(id));
    }

    /** How many instances of an app may be running whose records cannot be read. */
    int quarantinedInstances(AppId id) {
        if (quarantine.errors().isEmpty()) {
            return 0;
        }
        var prefix = StateKey.INSTANCE.prefix() + id.taskPrefix() + ".instance-";
        return quarantine.errors().subMap(prefix, prefix + Character.MAX_VALUE).size();
    }

    void put(Group group) {
        restore(group);
        writer.put(StateKey.GROUP.of(group.path()), StateCodec.write(group));
    }

    void remove(GroupPath path) {
        groups.remove(path.prefix());
        writer.delete(StateKey.GROUP.of(path));
    }

    /** Returns the principal who made a version, if one is known. */
    public Optional<String> author(App version) {
        return versions.author(version.id(), version.version());
    }

    /** Stores a change that no user made. If the version exists, it keeps its author. */
    void put(App changed) {
        put(changed, author(changed));
    }

    void put(App changed, Optional<String> author) {
        var before = app(changed.id());
        var app = routes.queue(changed, before);
        keep(app);
        var json = StateCodec.write(app);
        author.ifPresent(name -> json.put(AppVersions.AUTHOR, name));
        var stored = Blob.utf8(JsonText.print(json));
        writer.put(StateKey.APP.of(app.id()), stored);
        versions.put(app.id(), app.version(), stored, history(app.id()).lastHealthy());
        listeners.forEach(listener -> listener.appChanged(before, Optional.of(app)));
        var definition = app.definition();
        notifier.watch(
                definition.isPod() ? "pod" : "service",
                app.id().value(),
                definition.roles().role(),
                definition.spec().options().notifications());
        namedVolumes.claims().changed(app.id().value());
        notifier.watchVolumes(
                app.id().value(),
                definition.spec().mounts().stream()
                        .flatMap(mount -> IntStream.range(0, Math.max(1, definition.instances()))
                                .mapToObj(mount::forInstance))
                        .map(NamedMount::name));
        touched.add(app.id());
    }

    private void keep(App app) {
        routes.add(app);
        roles.add(app.definition().roles().role());
        app.definition().networking().servicePorts().forEach(port -> servicePortUses.merge(port, 1, Integer::sum));
        Optional.ofNullable(apps.put(app.id().value(), parts.share(app))).ifPresent(this::release);
    }

    private void release(App app) {
        routes.remove(app);
        roles.remove(app.definition().roles().role());
        for (int port : app.definition().networking().servicePorts()) {
            servicePortUses.computeIfPresent(port, (same, uses) -> uses == 1 ? null : uses - 1);
        }
    }

    void removeApp(AppId id) {
        lastRole(id).ifPresent(role -> deletedRoles.put(id, role));
        Optional.ofNullable(apps.remove(id.value())).ifPresent(app -> {
            release(app);
            app.definition().networking().servicePorts().forEach(port -> deletedPorts.put(port, id));
            listeners.forEach(listener -> listener.appChanged(Optional.of(app), Optional.empty()));
        });
        notifier.forget(id.value());
        namedVolumes.claims().changed(id.value());
        losses.forget(id.value());
        notifyIfTerminated(id);
        quarantine.delete(StateKey.APP.of(id));
        versions.remove(id);
        if (histories.remove(id) != null) {
            writer.delete(StateKey.HISTORY.of(id));
        }
        touched.add(id);
    }

    void put(Instance instance) {
        var before = track(instance);
        if (!before.equals(Optional.of(instance))) {
            listeners.forEach(listener -> listener.instanceChanged(before, Optional.of(instance)));
            writer.putEncoded(StateKey.INSTANCE.of(instance.taskId()), () -> StateCodec.encode(instance));
            touched.add(instance.appId());
        }
    }

    private void notifyIfTerminated(AppId id) {
        if (app(id).isEmpty() && !instances.owners().contains(id)) {
            listeners.forEach(listener -> listener.appTerminated(id));
        }
    }

    void remove(Instance instance) {
        instances.find(instance.taskId()).ifPresent(known -> counts.add(known, -1));
        instances.remove(instance);
        listeners.forEach(listener -> listener.instanceChanged(Optional.of(instance), Optional.empty()));
        notifyIfTerminated(instance.appId());
        releaseRole(instance.appId());
        writer.delete(StateKey.INSTANCE.of(instance.taskId()));
        touched.add(instance.appId());
    }

    void put(Deployment deployment) {
        restore(deployment);
        writer.put(StateKey.DEPLOYMENT.of(deployment.id()), StateCodec.write(deployment));
        deployment.steps().forEach(step -> touched.add(step.appId()));
    }

    /** Reports that a deployment has failed or was cancelled, unless its failure was reported before. */
    void notifyFailed(Deployment deployment) {
        if (deployment.failure().isEmpty()) {
            listeners.forEach(listener -> listener.stepFinished(deployment, false));
            listeners.forEach(listener -> listener.deploymentFinished(deployment, false));
        }
    }

    void start(Deployment deployment) {
        put(deployment);
        listeners.forEach(listener -> listener.deploymentStarted(deployment));
        listeners.forEach(listener -> listener.stepStarted(deployment));
    }

    void cancel(Deployment deployment) {
        notifyFailed(deployment);
        remove(deployment);
    }

    void remove(Deployment deployment) {
        deployments.remove(deployment.id());
        for (var step : deployment.steps()) {
            locks.remove(step.appId());
            releaseRole(step.appId());
            touched.add(step.appId());
        }
        writer.delete(StateKey.DEPLOYMENT.of(deployment.id()));
    }

    void put(AppId id, AppHistory history) {
        if (!history.equals(histories.put(id, history))) {
            writer.put(StateKey.HISTORY.of(id), StateCodec.write(history));
            touched.add(id);
        }
    }

    /** Whether the task's own record cannot be read; once it has ended, nobody needs that any more. */
    boolean unreadable(TaskStatus status) {
        boolean hidden = quarantine.holdsTask(StateKey.INSTANCE.of(status.taskId()), status);
        if (hidden && status.state().terminal()) {
            AppId.ofTask(status.taskId().value()).ifPresent(touched::add);
        }
        return hidden;
    }

    void touch(AppId id) {
        touched.add(id);
    }

    void touchAll() {
        apps.values().forEach(app -> touched.add(app.id()));
        touched.addAll(instances.owners());
        deployments.values().forEach(d -> d.steps().forEach(step -> touched.add(step.appId())));
    }

    /** The apps whose plan may have changed since the last call. */
    List<AppId> takeTouched() {
        var taken = List.copyOf(touched);
        touched.clear();
        return taken;
    }

    void flush(Turn turn) {
        writer.flush(turn);
        volumeStore.flush(turn);
        moveStore.flush(turn);
    }

    /** From a stored record: nothing is written. */
    void restore(App app) {
        keep(app);
    }

    void restore(Instance instance) {
        track(instance);
    }

    private Optional<Instance> track(Instance instance) {
        var before = instances.put(instance);
        before.ifPresent(known -> counts.add(known, -1));
        counts.add(instance, 1);
        return before;
    }

    public InstanceCounts counts() {
        return counts;
    }

    void restore(Deployment deployment) {
        deployments.put(deployment.id(), deployment);
        deployment.steps().forEach(step -> locks.put(step.appId(), new Lock(deployment, step)));
    }

    void restore(Group group) {
        groups.put(group.path().prefix(), group);
    }

    void restore(AppId id, AppHistory history) {
        histories.put(id, history);
    }

    /** Those that any of the given apps is locked by. */
    public List<Deployment> locking(Collection<AppId> ids) {
        var byId = new LinkedHashMap<String, Deployment>();
        ids.forEach(id -> deploymentOf(id).ifPresent(deployment -> byId.put(deployment.id(), deployment)));
        return List.copyOf(byId.values());
    }

    public Optional<Role> lastRole(AppId id) {
        return app(id).map(app -> app.definition().spec().claim().role())
                .or(() -> Optional.ofNullable(deletedRoles.get(id)));
    }

    boolean inUse(AppId id) {
        return apps.containsKey(id.value())
                || instanceCount(id) > 0
                || !deploymentsOf(id).isEmpty();
    }

    private void releaseRole(AppId id) {
        if (deletedRoles.containsKey(id) && !inUse(id)) {
            deletedRoles.remove(id);
        }
    }

    KnownVolumes namedVolumes() {
        return namedVolumes;
    }

    void follow(KnownVolumes known) {
        namedVolumes = known;
    }

    Preparations preparations() {
        return preparations;
    }
}
