package io.moorage.engine.explain;

import java.util.List;

/** No rule is in the way and yet the next cycle offers nothing: there is a mistake in a rule, or one is missing here. */
final class NotLookedAt implements Rule {
    static final String NAME = "not-looked-at";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean saysNo(Pair pair) {
        return true;
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' will not be considered again until its state changes".formatted(pair.agentId());
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of();
    }
}
