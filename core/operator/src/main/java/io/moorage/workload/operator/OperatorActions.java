package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindRoutes;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.WorkloadKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The actions of an operator's kind: its own, and the standard ones. */
record OperatorActions(OperatorState state, WorkloadKind kind) {
    List<Action> all() {
        var own = state.kind().actions().stream()
                .map(action -> action.handledBy((change, arguments) -> start(change, action.name(), arguments.json())));
        var standard = Stream.of(
                Action.restart((change, arguments) -> sweep(change, "restart"))
                        .describedAs("Restart the children that have tasks, one after another.")
                        .unavailableWhen((turn, id) -> obstacle(id)),
                Action.kill((change, arguments) -> sweep(change, "kill")).unavailableWhen((turn, id) -> obstacle(id)),
                Action.pause((change, arguments) -> pause(change, true))
                        .describedAs("Hold back changes to the children. Running tasks continue.")
                        .unavailableWhen((turn, id) ->
                                Optional.of("it is already paused").filter(any -> isPaused(id))),
                Action.resume((change, arguments) -> pause(change, false))
                        .unavailableWhen(
                                (turn, id) -> Optional.of("it is not paused").filter(any -> !isPaused(id))));
        return Stream.concat(own, standard).toList();
    }

    /** Starts one of the operator's own actions. */
    Action.Result start(Change change, String action, JsonNode arguments) {
        var owner = owner(change);
        var given = JsonText.object();
        arguments.forEachEntry(given::set);
        var definition = state.kind()
                .hooks()
                .submissionOf(action, given.put("force", change.force()), state.stored(change.turn(), change.id()));
        if (definition.isPresent()) {
            return submit(change, definition.get());
        }
        update(change, owner.withAction(action, Optional.of(arguments)));
        return Action.Result.running("");
    }

    private Action.Result submit(Change change, ObjectNode definition) {
        var path = SchedulerDescription.WORKLOADS_PATH + "/" + state.kind().name();
        var body = Blob.utf8(JsonText.print(definition));
        var response = KindRoutes.answer(
                kind,
                change.turn(),
                new Request("PUT", path, Map.of(), Map.of(), body, change.turn().caller()));
        if (response.status() >= 300) {
            throw new RejectedException(response);
        }
        var id = definition.path("id").asText();
        return Action.Result.done("Submitted %s:%s.".formatted(state.kind().name(), id))
                .withOutput(JsonText.object()
                        .put("id", id)
                        .put("submission", state.find(id).orElseThrow().submissions()));
    }

    private Optional<String> obstacle(String id) {
        return state.reconciler(id)
                .unknownChild()
                .map(child -> "the state of its child '%s' is not known yet".formatted(child.name()));
    }

    private boolean isPaused(String id) {
        return state.find(id).filter(OwnerRecord::paused).isPresent();
    }

    private Action.Result sweep(Change change, String action) {
        update(
                change,
                owner(change)
                        .withSweep(
                                action,
                                Optional.of(new OwnerRecord.Sweep(
                                        state.reconciler(change.id()).sweepTargets(), false))));
        return Action.Result.running("");
    }

    private Action.Result pause(Change change, boolean paused) {
        update(change, owner(change).withPaused(paused));
        return Action.Result.done((paused ? "Paused %s." : "Resumed %s.").formatted(change.id()));
    }

    private OwnerRecord owner(Change change) {
        return state.find(change.id())
                .filter(owner -> !owner.removing())
                .orElseThrow(() -> new RejectedException(
                        409, "Cannot change '%s': it is being removed. Wait until it is gone.".formatted(change.id())));
    }

    private void update(Change change, OwnerRecord owner) {
        state.put(change.id(), owner);
        state.reconciler(change.id()).inputChanged();
    }
}
