package io.moorage.workload.operator;

import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.Versions;
import java.util.List;
import java.util.Optional;

/** The versions that an operator keeps itself. */
record OperatorVersions(OperatorState state, OperatorHooks.OwnVersions own, OperatorActions actions)
        implements Versions {
    @Override
    public List<Version> list(Turn turn, String id) {
        return own.list(state.stored(turn, id));
    }

    @Override
    public Optional<String> rollbackTarget(Turn turn, String id) {
        return own.rollbackTarget(state.stored(turn, id));
    }

    @Override
    public List<String> rollBack(Change change, Version version) {
        actions.start(change, "rollback", JsonText.object().put("to", version.name()));
        return List.of();
    }
}
