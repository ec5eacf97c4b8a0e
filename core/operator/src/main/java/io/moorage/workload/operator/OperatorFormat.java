package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.Turn;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.NotifyField;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads and stores the definitions of an operator's workloads. */
record OperatorFormat(OperatorState state, SubmissionChecks checks, FieldTable table) implements KindFormat {
    /** The field that {@code moor scale} changes. */
    static final String INSTANCES = "instances";

    private static final int DEFINITION_BYTES_MAX = 768 * 1024;

    OperatorFormat(OperatorState state, SubmissionChecks checks) {
        this(
                state,
                checks,
                new FieldTable(state.kind().name(), Field.merge(state.kind().fields(), NotifyField.FIELD)));
    }

    @Override
    public List<FieldTable> tables() {
        return List.of(table);
    }

    @Override
    public Prepared prepare(Change change, Values values) {
        var definition = values.json().deepCopy().put("id", change.id());
        placeInRole(change, definition);
        check(change, definition);
        var submitter = OwnerRecord.Submitter.of(change.turn().caller());
        var before = state.find(change.id());
        var owners = change.call().parameters(ChildMessage.OWNERS);
        // A person's change of a child keeps its owners.
        var above = before.filter(old ->
                        owners.isEmpty() && old.definition().path("source").equals(definition.path("source")))
                .map(OwnerRecord::owners)
                .orElse(owners);
        if (before.filter(old -> !old.owners().containsAll(above)).isPresent()) {
            checkTakeOver(change.id());
        }
        var next = before.map(old -> old.withDefinition(
                        definition, submitter, above, change.turn().now()))
                .orElseGet(() -> OwnerRecord.first(
                        definition, submitter, above, change.turn().now()));
        if (values.isValid()) {
            checks.require(change.id(), next, change.turn().now());
        }
        return new Prepared(definition, () -> store(change.id(), next));
    }

    private void placeInRole(Change change, ObjectNode definition) {
        var role = state.kind().hooks().role(change.id(), change.role(), definition);
        if (!role.equals(change.role())) {
            change.turn().caller().violation(role).ifPresent(message -> {
                throw new RejectedException(403, message);
            });
            definition.put("role", role.value());
        }
    }

    void scale(Change change, int count) {
        var before = state.find(change.id()).orElseThrow();
        var problems = new Problems(Dialect.NATIVE);
        var definition = table.read(before.definition().deepCopy().put(INSTANCES, count), problems)
                .json();
        if (!problems.all().isEmpty()) {
            throw RejectedException.invalid(problems);
        }
        check(change, definition);
        var next = before.withDefinition(
                definition, before.submitter(), before.owners(), change.turn().now());
        checks.require(change.id(), next, change.turn().now());
        store(change.id(), next);
    }

    @Override
    public Optional<Described> describe(Turn turn, String id) {
        return state.find(id).map(owner -> new Described(owner.definition()));
    }

    @Override
    public boolean needsRestart(Turn turn, String id) {
        return checks.isNeeded()
                || (state.find(id).isPresent() && state.reconciler(id).failure().isPresent());
    }

    /** A child learns the owners above it when it is submitted. It could close a cycle through one that is added later. */
    private void checkTakeOver(String id) {
        var children = state.children();
        children.of(id).stream()
                .filter(child -> children.report(child)
                        .map(found -> found.report().has("status"))
                        .orElse(true))
                .findFirst()
                .ifPresent(child -> {
                    throw new RejectedException(
                            409,
                            "Cannot take over %s '%s': its child '%s' may have children too. Take over that child instead."
                                    .formatted(table.kind(), id, child.name()));
                });
    }

    private void store(String id, OwnerRecord owner) {
        state.put(id, owner);
        state.reconciler(id).definitionChanged();
    }

    private void check(Change change, ObjectNode definition) {
        var cannot = "Cannot change %s '%s': ".formatted(table.kind(), change.id());
        state.find(change.id()).ifPresent(before -> {
            if (before.removing()) {
                throw new RejectedException(409, cannot + "it is being removed. Wait until it is gone.");
            }
            if (!before.role().value().equals(definition.path("role").asText(Role.DEFAULT.value()))
                    && !state.children().allApplied(change.id())) {
                throw new RejectedException(
                        409,
                        cannot
                                + "the volumes of its children would stay in its role. Keep the role, or choose another ID.");
            }
        });
        if (JsonText.print(definition).getBytes(StandardCharsets.UTF_8).length > DEFINITION_BYTES_MAX) {
            throw new RejectedException(
                    413, cannot + "its definition exceeds %d bytes. Shorten it.".formatted(DEFINITION_BYTES_MAX));
        }
        try {
            state.kind().validation().accept(definition);
        } catch (IllegalArgumentException invalid) {
            throw new RejectedException(422, cannot + invalid.getMessage());
        }
    }
}
