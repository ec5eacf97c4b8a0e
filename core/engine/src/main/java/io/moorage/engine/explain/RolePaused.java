package io.moorage.engine.explain;

import java.util.List;

/** The role gets no ordinary offers, so that later work does not overtake its first waiting workload for ever. */
final class RolePaused implements Rule {
    @Override
    public String name() {
        return "role-paused";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return pair.review().paused().isPresent();
    }

    @Override
    public String sentence(Pair pair) {
        return "role '%s' gets no ordinary offers until its first waiting workload has started"
                .formatted(pair.review().paused().orElseThrow().value());
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of();
    }
}
