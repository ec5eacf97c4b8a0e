package io.moorage.engine.explain;

import io.moorage.engine.allocation.QuotaHold.Headroom;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is free is kept for roles that have not got what they are guaranteed.
 *
 * @param ever whether that would be so, too, if all offers had been answered
 */
record KeptForGuarantees(boolean ever) implements Rule {
    @Override
    public String name() {
        return "kept-for-guarantees";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return ever ? headroom(pair).findAny().isPresent() : !QuotaLimit.allows(pair);
    }

    private Stream<Headroom> headroom(Pair pair) {
        return (ever ? pair.holdsOnceAnswered() : QuotaLimit.holds(pair))
                .stream()
                        .filter(Headroom.class::isInstance)
                        .map(Headroom.class::cast)
                        // Where the cluster has less than is wanted, no guarantee is to blame.
                        .filter(hold -> !ever
                                || hold.wanted().thousandths() <= hold.free().thousandths());
    }

    @Override
    public String sentence(Pair pair) {
        return headroom(pair)
                .map(hold -> "the cluster has %s free and is holding back %s for the guarantees of %s"
                        .formatted(
                                Amounts.text(hold.resource(), hold.free()),
                                hold.owed(),
                                hold.lower().stream()
                                        .map(lower ->
                                                "'%s'".formatted(lower.role().value()))
                                        .collect(Collectors.joining(", "))))
                .collect(Collectors.joining("; "));
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return headroom(pair)
                .flatMap(hold -> hold.lower().stream()
                        .<Advice>map(lower -> new Advice.LowerGuarantee(lower.role(), hold.resource(), lower.amount())))
                .toList();
    }
}
