package io.moorage.engine.explain;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.Resources;
import java.util.List;
import java.util.Set;

/** Enough is free, but some of it may be taken back at any time, and the framework has not said that it can deal with that. */
final class UnknownKind implements Rule {
    static final String NAME = "revocable";

    private static final Set<FrameworkCapability> ALL = Set.of(FrameworkCapability.values());

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.review().worthwhile(pair.usable()) && pair.review().worthwhile(own(pair));
    }

    private static Resources own(Pair pair) {
        return pair.free().allocatableTo(pair.review().claimant().role()).knownTo(ALL);
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' has %s free, including %s in revocable resources, shared resources or refined reservations: framework '%s' lacks the capability to use them"
                .formatted(
                        pair.agentId(),
                        Amounts.text(pair.free()),
                        Amounts.text(own(pair).minusUpTo(pair.usable())),
                        pair.review().claimant().frameworkId().value());
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of(new Advice.PassRule(
                NAME, pair.review().claimant().frameworkId(), pair.agent().id()));
    }
}
