package io.moorage.engine.explain;

import io.moorage.api.Resources;
import java.util.List;

/** What is wanted would fit there if less of the agent were reserved to roles that it is not in. */
final class TooMuchReserved implements Rule {
    @Override
    public String name() {
        return ReservedForOthers.NAME;
    }

    /** All that the claimant could have of the agent if nothing else ran there. */
    static Resources own(Pair pair) {
        return pair.review().usable(pair.agent().info().resources());
    }

    /** The same, and what others have reserved. */
    static Resources withReserved(Pair pair) {
        var role = pair.review().claimant().role();
        var others = pair.agent()
                .info()
                .resources()
                .filter(kind -> kind.reservation()
                        .filter(reservation -> !role.within(reservation.role()))
                        .isPresent());
        return own(pair).flattened().plus(others.flattened());
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.wanted().isEmpty()
                && !Amounts.lack(pair.wanted(), own(pair)).isEmpty();
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' has %s, of which role '%s' can use %s: the rest is reserved for %s"
                .formatted(
                        pair.agentId(),
                        Amounts.text(withReserved(pair)),
                        pair.review().claimant().role().value(),
                        Amounts.text(own(pair)),
                        ReservedForOthers.owners(pair, pair.agent().info().resources()));
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return ReservedForOthers.advice(pair, pair.agent().info().resources());
    }
}
