package io.moorage.engine.explain;

import io.moorage.api.Resources;
import io.moorage.engine.change.MadeOffer;
import java.util.List;

/** Free resources of the agent are kept out of ordinary offers, and the rest is too little. */
final class HeldForWaitingWork implements Rule {
    @Override
    public String name() {
        return "held";
    }

    @Override
    public boolean saysNo(Pair pair) {
        if (pair.review().withheld(pair.agent().slot()).isEmpty()) {
            return false;
        }
        var lack = pair.review().worthwhile(pair.free())
                ? Amounts.lack(pair.wanted(), pair.usable())
                : BelowMinimum.wanted(pair);
        return !Amounts.lack(lack, idle(pair)).equals(lack);
    }

    @Override
    public String sentence(Pair pair) {
        return "%s on agent '%s' is held for waiting work, which leaves %s free"
                .formatted(Amounts.text(idle(pair)), pair.agentId(), Amounts.text(pair.usable()));
    }

    /** A hold ends when its work starts, or expires. */
    @Override
    public List<Advice> advice(Pair pair) {
        return List.of();
    }

    /** Returns the withheld amounts that no task or offer has. */
    private static Resources idle(Pair pair) {
        var offered =
                Resources.sum(pair.offers().stream().map(MadeOffer::resources).toList());
        return pair.agent()
                .unused()
                .minusUpTo(offered)
                .intersect(pair.review().withheld(pair.agent().slot()))
                .scalars();
    }
}
