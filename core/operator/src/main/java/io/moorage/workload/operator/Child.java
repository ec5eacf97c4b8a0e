package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import java.util.List;
import java.util.Optional;

/**
 * The state of a workload that an operator owns.
 *
 * @param definition as the operator last declared it with success
 * @param exists false until it is created, and after a person has removed it or its kind has forgotten it
 * @param current whether the other components describe the child with that definition, and not an earlier one
 * @param modified whether something else has changed its definition since, such as {@code moor scale} or a rollback
 * @param instances ordered by index and task ID
 * @param status the status of a child that belongs to an operator's kind
 * @param token that of its last {@link Context#apply}; empty for a child of {@link Context#child}
 * @param report the report of its own kind, without the definition
 */
@Stable(since = "0.6")
public record Child(
        String kind,
        String id,
        JsonNode definition,
        boolean exists,
        boolean current,
        boolean modified,
        Workload.State state,
        String message,
        List<ChildInstance> instances,
        Optional<JsonNode> status,
        @Experimental(since = "0.6") String token,
        @Experimental(since = "0.6") Stage stage,
        @Experimental(since = "0.6") JsonNode report) {

    /** How far the last declaration has been carried out. */
    @Experimental(since = "0.6")
    public enum Stage {
        /** The other components may still describe an earlier state. */
        SUBMITTING,
        SUBMITTED,
        REMOVING
    }

    public Child {
        instances = List.copyOf(instances);
        status = status.filter(json -> !json.isNull());
    }

    /** Returns whether the child has its declared definition, and is ready or has succeeded. */
    public boolean ready() {
        return current && (state == Workload.State.READY || state == Workload.State.SUCCEEDED);
    }

    /** Returns the instance with this index. */
    public Optional<ChildInstance> instance(int index) {
        return instances.stream()
                .filter(instance -> instance.index().equals(Optional.of(index)))
                .findFirst();
    }

    static Child absent(String kind, String id, JsonNode definition, String token, Stage stage) {
        return new Child(
                kind,
                id,
                definition,
                false,
                false,
                false,
                Workload.State.WAITING,
                "",
                List.of(),
                Optional.empty(),
                token,
                stage,
                JsonText.object());
    }

    Child outdated() {
        return new Child(
                kind,
                id,
                definition,
                exists,
                false,
                modified,
                state,
                message,
                instances,
                status,
                token,
                Stage.SUBMITTING,
                report);
    }

    /** Returns {@code KIND:ID}, as commands accept it. */
    public String name() {
        return kind + ":" + id;
    }
}
