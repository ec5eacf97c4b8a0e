package io.moorage.engine.explain;

import io.moorage.engine.allocation.QuotaHold;
import io.moorage.engine.allocation.QuotaHold.Limit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A role that it is in holds as much as it may.
 *
 * @param ever whether that is asked of what the role may have at all, and not of what offers that nobody has answered yet leave of it
 */
record QuotaLimit(boolean ever) implements Rule {
    @Override
    public String name() {
        return "quota-limit";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return (ever || !allows(pair)) && limits(pair).findAny().isPresent();
    }

    /** Whether quotas leave enough of the agent: for the task that is wanted, or for an offer at all. */
    static boolean allows(Pair pair) {
        var allowed = pair.review().allowed(pair.left());
        return pair.review().worthwhile(allowed)
                && Amounts.lack(pair.wanted(), allowed).isEmpty();
    }

    /** Of what one task wants, or of all that could be offered. */
    static List<QuotaHold> holds(Pair pair) {
        var part = pair.review().part(pair.left());
        return pair.review().holds(pair.wanted().isEmpty() ? part : part.intersect(pair.wanted()));
    }

    private Stream<Limit> limits(Pair pair) {
        return (ever ? pair.holdsOnceAnswered() : holds(pair))
                .stream().filter(Limit.class::isInstance).map(Limit.class::cast);
    }

    @Override
    public String sentence(Pair pair) {
        return limits(pair)
                .map(limit ->
                        "role '%s' is limited to %s and is using %s%s: another %s on agent '%s' would exceed the limit"
                                .formatted(
                                        limit.role().value(),
                                        Amounts.text(limit.resource(), limit.limit()),
                                        limit.used(),
                                        limit.kept().thousandths() > 0
                                                ? ", with %s held back for the guarantees of its child roles"
                                                        .formatted(limit.kept())
                                                : "",
                                        limit.wanted(),
                                        pair.agentId()))
                .collect(Collectors.joining("; "));
    }

    /** Where one task is not too much by itself, what nobody has answered yet takes the room; its own offers there are parts of what it wants. */
    private List<Advice> answers(Pair pair) {
        return ever || pair.wanted().isEmpty()
                ? List.of()
                : Stream.concat(
                                pair.ownOffers().stream(),
                                limits(pair)
                                        .flatMap(limit -> pair.offersWithin(limit.role())
                                                .filter(offer -> offer.resources()
                                                                .flattened()
                                                                .thousandths(limit.resource())
                                                        > 0)))
                        .distinct()
                        .limit(Occupied.NAMED_MAX)
                        .<Advice>map(offer -> new Advice.AnswerOffer(offer.id(), offer.frameworkId()))
                        .toList();
    }

    @Override
    public List<Advice> advice(Pair pair) {
        var answers = answers(pair);
        return !answers.isEmpty()
                ? answers
                : limits(pair)
                        .<Advice>map(limit -> new Advice.RaiseLimit(limit.role(), limit.resource(), limit.raise()))
                        .toList();
    }
}
