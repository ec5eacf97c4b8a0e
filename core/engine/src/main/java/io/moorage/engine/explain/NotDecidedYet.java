package io.moorage.engine.explain;

import java.util.List;

/**
 * No rule is in the way, and the allocator that decides elsewhere is being asked: for the first time, or again because something has
 * changed for somebody.
 */
final class NotDecidedYet implements Rule {
    static final String NAME = "not-decided-yet";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean saysNo(Pair pair) {
        return pair.elsewhere().flatMap(Elsewhere::decidesBy).isPresent();
    }

    @Override
    public String sentence(Pair pair) {
        return LeftByAllocator.sentence(pair, "has not decided yet");
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return pair.elsewhere().stream()
                .flatMap(elsewhere -> elsewhere.decidesBy().stream()
                        .<Advice>map(by -> new Advice.WaitForAllocator(elsewhere.name(), by)))
                .toList();
    }
}
