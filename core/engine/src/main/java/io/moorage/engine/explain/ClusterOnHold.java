package io.moorage.engine.explain;

import io.moorage.engine.state.RestoreHold;
import java.util.List;

/** A restored cluster makes no offers until an operator confirms the restore. */
final class ClusterOnHold implements Rule {
    @Override
    public String name() {
        return "restore-hold";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return pair.clusterOnHold();
    }

    @Override
    public String sentence(Pair pair) {
        return RestoreHold.MESSAGE;
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of();
    }
}
