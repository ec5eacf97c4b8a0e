package io.moorage.workload.volume;

import io.moorage.api.AgentId;
import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import io.moorage.workload.volume.VolumeBinding.State;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored bindings and the operations that await the master's result. The master applies an operation in the commit
 * that stores the batch, and reports success until it is acknowledged. Any other status therefore means that the
 * operation had no effect, also after a failover.
 */
final class Bindings {
    private static final String CREATE = "create-volumes.";
    private static final String DESTROY = "destroy-volumes.";

    /** Starts the key of a detached binding, so that an earlier release gives it to no instance. */
    private static final String DETACHED = "moorage.detached:";

    private final StateTable<Row> table;
    private final StateTable<DetachedVolume> detached;
    private final SortedMap<String, DetachedVolume> adoptable = new TreeMap<>();
    /** The detached bindings that are destroyed when they are next offered. Until then they can be restored. */
    private final Set<String> expired = new HashSet<>();

    private final SortedMap<String, VolumeBinding> byKey = new TreeMap<>();
    private final SortedMap<String, VolumeBinding> cleaning = new TreeMap<>();
    private final Set<Role> grown = new HashSet<>();
    private final RoleUse roles;

    private long lastUse;

    /**
     * A binding, which can be released or destroyed before its creation is confirmed.
     *
     * @param lastUse a sequence number that is larger for a binding that was in use more recently
     */
    private record Row(VolumeBinding binding, boolean confirmed, long lastUse) {}

    Bindings(StateStore store, RoleUse roles) {
        this.roles = roles;
        table = store.table(PersistentVolumes.TABLE, Row.class);
        if (!table.unreadable().isEmpty()) {
            throw new IllegalStateException(
                    "Cannot read the volume records %s, so instances could start without their data. Restore a backup."
                            .formatted(table.unreadable().keySet()));
        }
        detached = store.table(PersistentVolumes.TABLE + ".detached", DetachedVolume.class);
        for (var row : table.all().values()) {
            index(row.binding());
            lastUse = Math.max(lastUse, row.lastUse());
        }
        // An earlier release removes a binding without its detached record.
        List.copyOf(detached.all().keySet()).stream()
                .filter(id -> byId(id).isEmpty())
                .forEach(detached::remove);
        detached.all().values().stream()
                .filter(DetachedVolume::adoptable)
                .forEach(record -> adoptable.put(record.id(), record));
    }

    List<VolumeBinding> all() {
        return table.all().values().stream().map(Row::binding).toList();
    }

    SortedMap<String, DetachedVolume> detached() {
        return detached.all();
    }

    List<DetachedVolume> adoptable() {
        return List.copyOf(adoptable.values());
    }

    boolean isAttached(VolumeBinding binding) {
        return binding.state() != State.DESTROYING && !binding.key().startsWith(DETACHED);
    }

    boolean isConfirmed(String id) {
        return table.get(id).filter(Row::confirmed).isPresent();
    }

    boolean isExpired(String id) {
        return expired.contains(id);
    }

    long lastUse(String id) {
        return table.get(id).map(Row::lastUse).orElse(0L);
    }

    void markUsed(String id) {
        table.get(id).ifPresent(row -> table.put(id, new Row(row.binding(), row.confirmed(), ++lastUse)));
    }

    /** Starts to unreserve everything but the volumes. */
    void release(VolumeBinding binding) {
        if (binding.state() == State.BOUND || binding.state() == State.CREATING) {
            put(binding.in(State.RELEASING));
            markUsed(binding.id());
        }
    }

    void destroy(VolumeBinding binding) {
        if (binding.state() == State.LOST) {
            remove(binding);
        } else {
            clearDetached(binding.id());
            put(binding.in(State.DESTROYING));
        }
    }

    void detach(VolumeBinding binding, DetachedVolume record) {
        release(binding);
        put(byId(binding.id()).orElseThrow().with(DETACHED + binding.id(), binding.volumes()));
        update(record);
    }

    void addFound(VolumeBinding binding, DetachedVolume record) {
        put(binding.with(DETACHED + binding.id(), binding.volumes()), true);
        update(record);
    }

    void attach(String id, String key, List<VolumeSpec> volumes) {
        clearDetached(id);
        put(byId(id).orElseThrow().with(key, volumes));
    }

    void update(DetachedVolume record) {
        setExpired(record.id(), false);
        detached.put(record.id(), record);
        adoptable.remove(record.id());
        if (record.adoptable()) {
            adoptable.put(record.id(), record);
        }
    }

    void expire(String id) {
        setExpired(id, true);
    }

    private void setExpired(String id, boolean now) {
        if (now ? expired.add(id) : expired.remove(id)) {
            byId(id).ifPresent(binding -> {
                unindex(binding);
                index(binding);
            });
        }
    }

    private void clearDetached(String id) {
        setExpired(id, false);
        adoptable.remove(id);
        detached.remove(id);
    }

    SortedMap<String, VolumeBinding> byKey() {
        return Collections.unmodifiableSortedMap(byKey);
    }

    Optional<VolumeBinding> byId(String id) {
        return table.get(id).map(Row::binding);
    }

    /** Returns the bindings that need an offer to be released or destroyed. */
    List<VolumeBinding> cleaning() {
        return List.copyOf(cleaning.values());
    }

    Set<Role> takeGrown() {
        var taken = Set.copyOf(grown);
        grown.clear();
        return taken;
    }

    void put(VolumeBinding binding) {
        put(binding, table.get(binding.id()).map(Row::confirmed).orElse(false));
    }

    private void put(VolumeBinding binding, boolean confirmed) {
        byId(binding.id()).ifPresent(this::unindex);
        table.put(binding.id(), new Row(binding, confirmed, lastUse(binding.id())));
        index(binding);
    }

    void remove(VolumeBinding binding) {
        clearDetached(binding.id());
        unindex(binding);
        table.remove(binding.id());
        grown.add(binding.role());
    }

    private void index(VolumeBinding binding) {
        if (isAttached(binding)) {
            byKey.put(binding.key(), binding);
        }
        if (binding.state() == State.DESTROYING || binding.state() == State.RELEASING || isExpired(binding.id())) {
            cleaning.put(binding.id(), binding);
            roles.add(binding.role());
            grown.add(binding.role());
        }
    }

    private void unindex(VolumeBinding binding) {
        byKey.remove(binding.key(), binding);
        if (cleaning.remove(binding.id()) != null) {
            roles.remove(binding.role());
        }
    }

    static Convert create(VolumeBinding binding, Resources volumes) {
        return new Convert(Optional.of(new OperationId(CREATE + binding.id())), new ResourceOperation.Create(volumes));
    }

    static Convert destroy(VolumeBinding binding, Resources volumes) {
        return new Convert(
                Optional.of(new OperationId(DESTROY + binding.id())), new ResourceOperation.Destroy(volumes));
    }

    /** Requests the results of unconfirmed creations, because a failure is reported only once. */
    void reconcile(Turn turn) {
        var pending = table.all().values().stream()
                .filter(row -> !row.confirmed())
                .map(Row::binding)
                .map(binding -> new SchedulerCall.OperationReference(
                        new OperationId(CREATE + binding.id()), Optional.of(binding.agentId())))
                .toList();
        if (!pending.isEmpty()) {
            turn.call(new SchedulerCall.ReconcileOperations(pending));
        }
    }

    void update(Turn turn, OperationStatus status) {
        var operation = status.operationId().value();
        boolean finished = status.state() == OperationState.OPERATION_FINISHED;
        if (operation.startsWith(CREATE)) {
            table.get(operation.substring(CREATE.length()))
                    .filter(row -> !row.confirmed())
                    .map(Row::binding)
                    .ifPresent(finished ? this::confirm : this::remove);
        } else if (operation.startsWith(DESTROY)) {
            byId(operation.substring(DESTROY.length()))
                    .filter(binding -> finished)
                    .ifPresent(this::remove);
        } else {
            return;
        }
        status.uuid()
                .ifPresent(uuid -> turn.call(new SchedulerCall.AcknowledgeOperationStatus(status.operationId(), uuid)));
    }

    private void confirm(VolumeBinding binding) {
        put(binding.state() == State.CREATING ? binding.in(State.BOUND) : binding, true);
    }

    void agentGone(AgentId agentId) {
        var affected = all().stream()
                .filter(binding -> binding.agentId().equals(agentId))
                .toList();
        for (var binding : affected) {
            if (!isAttached(binding)) {
                remove(binding);
            } else {
                put(binding.in(State.LOST));
            }
        }
    }
}
