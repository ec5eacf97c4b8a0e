package io.moorage.engine.explain;

import io.moorage.api.Resources;
import java.util.List;
import java.util.stream.Collectors;

/** What is free is reserved to roles that it is not in. */
final class ReservedForOthers implements Rule {
    static final String NAME = "reserved-for-others";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.review().worthwhile(pair.usable());
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' has %s free, of which role '%s' can use %s: the rest is reserved for %s"
                .formatted(
                        pair.agentId(),
                        Amounts.text(pair.free()),
                        pair.review().claimant().role().value(),
                        Amounts.text(pair.usable()),
                        owners(pair, pair.free()));
    }

    static String owners(Pair pair, Resources some) {
        return pair.reservedForOthers(some).stream()
                .map(reservation -> "'%s'".formatted(reservation.role().value()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    static List<Advice> advice(Pair pair, Resources some) {
        return pair.reservedForOthers(some).stream()
                .<Advice>map(
                        reservation -> new Advice.Unreserve(pair.agent().id(), reservation.role(), reservation.type()))
                .distinct()
                .toList();
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return advice(pair, pair.free());
    }
}
