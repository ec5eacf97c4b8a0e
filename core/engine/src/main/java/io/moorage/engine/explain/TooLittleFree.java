package io.moorage.engine.explain;

import java.util.List;

/** An offer of the agent would be made, and would not do. */
final class TooLittleFree implements Rule {
    @Override
    public String name() {
        return "too-little-free";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !Amounts.lack(pair.wanted(), pair.usable()).isEmpty();
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' has %s free and is short by %s: %s"
                .formatted(
                        pair.agentId(),
                        Amounts.text(pair.usable()),
                        Amounts.text(Amounts.lack(pair.wanted(), pair.usable())),
                        Occupied.byWhom(pair));
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return Occupied.free(pair, Amounts.lack(pair.wanted(), pair.usable()));
    }
}
