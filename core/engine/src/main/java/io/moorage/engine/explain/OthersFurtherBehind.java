package io.moorage.engine.explain;

import java.util.List;

/** It is another's turn: by fair share, or because it is owed a guarantee. */
final class OthersFurtherBehind implements Rule {
    @Override
    public String name() {
        return "others-are-further-behind";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.review().worthwhile(pair.left())
                && pair.review().ahead(pair.agent().slot()).isPresent();
    }

    @Override
    public String sentence(Pair pair) {
        return pair.review()
                .ahead(pair.agent().slot())
                .map(ahead ->
                        "agent '%s' will be offered next to framework '%s' in role '%s'%s: '%s' has a share of %.4f and '%s' has %.4f"
                                .formatted(
                                        pair.agentId(),
                                        ahead.who().frameworkId().value(),
                                        ahead.who().role().value(),
                                        ahead.owed() ? ", which is below its guarantee" : "",
                                        ahead.rival(),
                                        ahead.share(),
                                        ahead.own(),
                                        ahead.ownShare()))
                .orElse("");
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return pair.review().ahead(pair.agent().slot()).stream()
                .<Advice>map(ahead -> new Advice.WaitForTurn(ahead.who().frameworkId()))
                .toList();
    }
}
