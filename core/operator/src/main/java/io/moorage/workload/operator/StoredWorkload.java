package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One of an operator's workloads, as its {@link OperatorHooks} see it during a request. Do not modify the JSON trees. */
@Experimental(since = "0.6")
public final class StoredWorkload {
    private final OperatorState state;
    private final Turn turn;
    private final String id;
    private final OwnerRecord owner;

    StoredWorkload(OperatorState state, Turn turn, String id, OwnerRecord owner) {
        this.state = state;
        this.turn = turn;
        this.id = id;
        this.owner = owner;
    }

    public String id() {
        return id;
    }

    public Role role() {
        return owner.role();
    }

    /** Returns the time of the request. */
    public Instant now() {
        return turn.now();
    }

    /** Returns the complete definition. */
    public ObjectNode definition() {
        return owner.definition();
    }

    /** Returns the status, which is empty until the operator's first call. */
    public <S extends Record> Optional<S> status(Class<S> type) {
        return state.status(id).map(stored -> state.calls().read(stored.status(), type));
    }

    /** Returns the state that its report has. */
    public Workload.State state() {
        return new OwnerReport(state, id, owner).progress().state();
    }

    /** Returns the message that goes with the {@link #state}. */
    public String message() {
        return new OwnerReport(state, id, owner).progress().message();
    }

    /** Returns the {@link Context#records}. */
    public Map<String, JsonNode> records() {
        return state.records(id);
    }

    public List<Child> children() {
        return state.children().of(id).stream()
                .map(child -> state.children().view(child, Set.of()))
                .toList();
    }

    /** Returns another workload of the kind, if the request's caller may see it. */
    public Optional<StoredWorkload> other(String otherId) {
        return state.find(otherId)
                .filter(found -> turn.caller().owns(found.role()))
                .map(found -> new StoredWorkload(state, turn, otherId, found));
    }

    /** Returns the caller's workloads of the kind whose IDs start with this text. */
    public List<StoredWorkload> others(String prefix) {
        return state.ids().stream()
                .filter(otherId -> otherId.startsWith(prefix))
                .flatMap(otherId -> other(otherId).stream())
                .toList();
    }
}
