package io.moorage.engine.explain;

import io.moorage.api.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** It refused as much of the agent a while ago. */
final class Filtered implements Rule {
    @Override
    public String name() {
        return "filtered";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return refused(pair).isPresent();
    }

    /** What quotas leave of the agent may be refused where all of it is not. */
    private static Optional<Resources> refused(Pair pair) {
        int slot = pair.agent().slot();
        var part = pair.review().part(pair.left());
        if (pair.review().refuses(slot, part)) {
            return Optional.of(part);
        }
        return Optional.of(allowed(pair))
                .filter(allowed ->
                        pair.review().worthwhile(allowed) && pair.review().refuses(slot, allowed));
    }

    private static Optional<Instant> until(Pair pair) {
        return refused(pair)
                .flatMap(some -> pair.review().refusesUntil(pair.agent().slot(), some));
    }

    private static Resources allowed(Pair pair) {
        return pair.review().allowed(pair.left());
    }

    @Override
    public String sentence(Pair pair) {
        var until = until(pair);
        return "the framework is filtering %s on agent '%s' until %s%s"
                .formatted(
                        Amounts.text(refused(pair).orElse(pair.left())),
                        pair.agentId(),
                        until.map(Instant::toString).orElse(""),
                        until.flatMap(pair::answered).map(Filtered::when).orElse(""));
    }

    private static String when(Decision answer) {
        return answer.kind() == Decision.Kind.ACCEPTED
                ? ", because it accepted %s at %s and left these resources unused"
                        .formatted(Plural.of(answer.count(), "offer"), answer.at())
                : ", because it declined %s at %s".formatted(Plural.of(answer.count(), "offer"), answer.at());
    }

    @Override
    public List<Advice> advice(Pair pair) {
        var who = pair.review().claimant();
        return until(pair).stream()
                .<Advice>map(until -> new Advice.WaitUntil(until, who.frameworkId(), who.role()))
                .toList();
    }
}
