package io.moorage.engine.explain;

import java.util.List;

/** Tasks of the agent were ended for another role, which is to have what they held. */
final class KeptForPreemption implements Rule {
    @Override
    public String name() {
        return "kept-for-preemption";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return pair.review().keptFor(pair.agent().slot()).isPresent();
    }

    @Override
    public String sentence(Pair pair) {
        return pair.review()
                .keptFor(pair.agent().slot())
                .map(role -> "agent '%s' is set aside for role '%s', which is preempting tasks there"
                        .formatted(pair.agentId(), role.value()))
                .orElse("");
    }

    /** It ends by itself, soon. */
    @Override
    public List<Advice> advice(Pair pair) {
        return List.of();
    }
}
