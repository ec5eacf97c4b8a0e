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

    private final StateTable<Row> table;
    private final SortedMap<String, VolumeBinding> byKey = new TreeMap<>();
    private final SortedMap<String, VolumeBinding> cleaning = new TreeMap<>();
    private final Set<Role> grown = new HashSet<>();
    private final RoleUse roles;

    /** A binding, which can be released or destroyed before its creation is confirmed. */
    private record Row(VolumeBinding binding, boolean confirmed) {}

    Bindings(StateStore store, RoleUse roles) {
        this.roles = roles;
        table = store.table(PersistentVolumes.TABLE, Row.class);
        if (!table.unreadable().isEmpty()) {
            throw new IllegalStateException(
                    "Cannot read the volume records %s, so instances could start without their data. Restore a backup."
                            .formatted(table.unreadable().keySet()));
        }
        table.all().values().forEach(row -> index(row.binding()));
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
        table.put(binding.id(), new Row(binding, confirmed));
        index(binding);
    }

    void remove(VolumeBinding binding) {
        unindex(binding);
        table.remove(binding.id());
        grown.add(binding.role());
    }

    private void index(VolumeBinding binding) {
        if (binding.state() != State.DESTROYING) {
            byKey.put(binding.key(), binding);
        }
        if (binding.state() == State.DESTROYING || binding.state() == State.RELEASING) {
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
        var affected = table.all().values().stream()
                .map(Row::binding)
                .filter(binding -> binding.agentId().equals(agentId))
                .toList();
        for (var binding : affected) {
            if (binding.state() == State.DESTROYING) {
                remove(binding);
            } else {
                put(binding.in(State.LOST));
            }
        }
    }
}
