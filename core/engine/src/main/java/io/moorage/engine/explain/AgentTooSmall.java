package io.moorage.engine.explain;

import io.moorage.api.Resources;
import java.util.List;

/** What is wanted, or the least that makes an offer, does not fit there even if nothing else runs. */
final class AgentTooSmall implements Rule {
    @Override
    public String name() {
        return "agent-too-small";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !lack(pair).isEmpty();
    }

    private static Resources all(Pair pair) {
        return TooMuchReserved.withReserved(pair);
    }

    private static Resources lack(Pair pair) {
        if (!pair.wanted().isEmpty()) {
            return Amounts.lack(pair.wanted(), all(pair));
        }
        var lacks = pair.review().leastOffers().stream()
                .map(least -> Amounts.lack(least, all(pair)))
                .toList();
        return lacks.stream().anyMatch(Resources::isEmpty) ? Resources.NONE : lacks.getFirst();
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' has %s in total and is short by %s%s"
                .formatted(
                        pair.agentId(),
                        Amounts.text(all(pair)),
                        Amounts.text(lack(pair)),
                        pair.wanted().isEmpty() ? " for the minimum offer size" : "");
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of(
                new Advice.AskForLess(pair.agent().id(), Amounts.ofLacking(TooMuchReserved.own(pair), lack(pair))));
    }
}
