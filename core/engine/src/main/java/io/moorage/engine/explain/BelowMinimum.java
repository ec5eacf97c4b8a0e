package io.moorage.engine.explain;

import io.moorage.api.Resources;
import java.util.List;
import java.util.stream.Collectors;

/** What is free is not worth an offer. */
final class BelowMinimum implements Rule {
    @Override
    public String name() {
        return "below-minimum";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.review().worthwhile(pair.free());
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' has %s free, but the minimum offer size is %s: %s"
                .formatted(
                        pair.agentId(),
                        Amounts.text(pair.free()),
                        pair.review().leastOffers().stream().map(Amounts::text).collect(Collectors.joining(" or ")),
                        Occupied.byWhom(pair));
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return Occupied.free(pair, wanted(pair));
    }

    /** What must become free: what a task lacks, or as much as makes an offer of the agent. */
    static Resources wanted(Pair pair) {
        var lack = Amounts.lack(pair.wanted(), pair.usable());
        if (!lack.isEmpty()) {
            return lack;
        }
        var all = pair.agent().info().resources();
        var least = pair.review().leastOffers();
        var possible = least.stream()
                .filter(some -> Amounts.lack(some, all).isEmpty())
                .findFirst()
                .orElse(least.getFirst());
        return Amounts.lack(possible, pair.usable());
    }
}
