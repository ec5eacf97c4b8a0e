package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The workloads of one operator: what is stored about them, and which of them this turn has touched. */
final class OperatorState {
    private final OperatorKind kind;
    private final StateStore store;
    private final StateTable<OwnerRecord> owners;
    private final StateTable<StatusRecord> statuses;
    private final StateTable<StoredValue> records;
    private final ChildCalls calls;
    private final Children children;
    private final PublishedNames names;
    private final Map<String, Reconciler> reconcilers = new HashMap<>();
    private final Set<String> touched = new LinkedHashSet<>();

    /** One of an operator's own records. Its key is the workload's ID, a colon and the operator's key. */
    record StoredValue(JsonNode value) {}

    OperatorState(Start start, OperatorKind kind, FrameworkInfo framework) {
        this.kind = kind;
        store = new StateStore(start.state());
        owners = store.table("owners", OwnerRecord.class);
        statuses = store.table("statuses", StatusRecord.class);
        records = store.table("records", StoredValue.class);
        calls = new ChildCalls(kind.name());
        Function<String, Role> roles = id -> find(id).orElseThrow().role();
        children = new Children(store.table("children", ChildRecord.class), calls, roles, id -> {
            if (find(id).isPresent()) {
                reconciler(id).inputChanged();
            }
        });
        names = new PublishedNames(framework);
        owners.all().forEach((id, owner) -> {
            touched.add(id);
            statuses.get(id).ifPresent(status -> names.set(id, owner, status.addresses()));
        });
    }

    OperatorKind kind() {
        return kind;
    }

    ChildCalls calls() {
        return calls;
    }

    Children children() {
        return children;
    }

    PublishedNames names() {
        return names;
    }

    Set<String> ids() {
        return owners.all().keySet();
    }

    Optional<OwnerRecord> find(String id) {
        return owners.get(id);
    }

    Reconciler reconciler(String id) {
        return reconcilers.computeIfAbsent(id, key -> new Reconciler(key, this));
    }

    void put(String id, OwnerRecord owner) {
        owners.put(id, owner);
        if (owner.removing()) {
            // Nothing corrects the routes while the children stop.
            status(id).ifPresent(status -> names.set(id, owner, status.addresses()));
        }
    }

    Optional<StatusRecord> status(String id) {
        return statuses.get(id);
    }

    /** Returns whether the status has changed. If an address is invalid, it throws {@link IllegalArgumentException}, and nothing has. */
    boolean putStatus(String id, StatusRecord next) {
        var before = status(id);
        if (!before.map(StatusRecord::addresses).equals(Optional.of(next.addresses()))) {
            names.set(id, find(id).orElseThrow(), next.addresses());
        }
        statuses.put(id, next);
        return before.filter(old -> ChildRecord.same(old.status(), next.status()))
                .isEmpty();
    }

    Map<String, JsonNode> records(String id) {
        var own = new TreeMap<String, JsonNode>();
        records.all()
                .subMap(id + ":", id + ";")
                .forEach((key, stored) -> own.put(key.substring(id.length() + 1), stored.value()));
        return own;
    }

    void putRecords(String id, Map<String, JsonNode> all) {
        records(id).keySet().stream()
                .filter(key -> !all.containsKey(key))
                .forEach(key -> records.remove(id + ":" + key));
        all.forEach((key, value) -> records.put(id + ":" + key, new StoredValue(value)));
    }

    /** Returns an existing workload as the operator's hooks see it. */
    StoredWorkload stored(Turn turn, String id) {
        return new StoredWorkload(this, turn, id, find(id).orElseThrow());
    }

    void remove(String id) {
        putRecords(id, Map.of());
        names.set(id, find(id).orElseThrow(), List.of());
        owners.remove(id);
        statuses.remove(id);
        reconcilers.remove(id);
    }

    void touch(String id) {
        touched.add(id);
    }

    boolean anyTouched() {
        return !touched.isEmpty();
    }

    /** Returns the workload that was touched first, and forgets that it was. */
    Optional<String> takeTouched() {
        var first = touched.stream().findFirst();
        first.ifPresent(touched::remove);
        return first;
    }

    /** Ends a turn. The master performs the calls after it has committed the records. */
    void flush(Turn turn) {
        store.flush(turn);
        names.flush(turn);
        calls.flush(turn);
    }
}
