package io.moorage.engine.explain;

import io.moorage.api.Resources;
import java.util.List;

/** The framework asked for offers of a size that its own task does not fit into. */
final class SliceTooSmall implements Rule {
    @Override
    public String name() {
        return "slice-too-small";
    }

    private static Resources slice(Pair pair) {
        return pair.review().part(TooMuchReserved.own(pair));
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.wanted().isEmpty()
                && !Amounts.lack(pair.wanted(), slice(pair)).isEmpty();
    }

    @Override
    public String sentence(Pair pair) {
        return "framework '%s' requested offers of %s, which is short by %s"
                .formatted(
                        pair.review().claimant().frameworkId().value(),
                        Amounts.text(slice(pair)),
                        Amounts.text(Amounts.lack(pair.wanted(), slice(pair))));
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of(new Advice.AskForLargerOffers(
                pair.review().claimant().frameworkId(), pair.review().claimant().role(), pair.wanted()));
    }
}
