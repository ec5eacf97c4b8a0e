package io.moorage.workload.operator;

import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.RejectedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The actions of an operator's kind: its own, and the standard ones. */
record OperatorActions(OperatorState state) {
    List<Action> all() {
        var own = state.kind().actions().stream()
                .map(action -> action.handledBy((change, arguments) -> {
                    update(change, owner(change).withAction(action.name(), Optional.of(arguments.json())));
                    return Action.Result.running("");
                }));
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
