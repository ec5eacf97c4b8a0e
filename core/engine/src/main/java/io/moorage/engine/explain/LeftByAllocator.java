package io.moorage.engine.explain;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.MadeOffer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * No rule is in the way; an allocator elsewhere decides, and has left this. What the engine knows is whom it served instead; its own reason
 * is asked for where it runs, see {@link AllocatorReasons}.
 */
final class LeftByAllocator implements Rule {
    static final String NAME = "left-by-allocator";

    private record Served(Claimant claimant, AgentId agentId, Resources resources) {
        static Served of(MadeOffer offer) {
            return new Served(new Claimant(offer.frameworkId(), offer.role()), offer.agentId(), offer.resources());
        }

        static Stream<Served> all(ClaimantOffers column) {
            return IntStream.range(0, column.size())
                    .mapToObj(row -> new Served(
                            column.claimant(),
                            column.agents().get(row),
                            column.resources().get(row)));
        }

        String text() {
            return "framework '%s' in role '%s' was offered %s on agent '%s'"
                    .formatted(
                            claimant.frameworkId().value(),
                            claimant.role().value(),
                            Amounts.text(resources),
                            agentId.value());
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean saysNo(Pair pair) {
        return pair.elsewhere().isPresent();
    }

    @Override
    public String sentence(Pair pair) {
        var at = pair.elsewhere().flatMap(Elsewhere::decidedAt);
        return sentence(
                pair,
                "chose not to offer these resources"
                        + at.map(when -> " at " + when).orElse(""));
    }

    /** With as much of the agent as every rule leaves the claimant, and whom the allocator served. */
    static String sentence(Pair pair, String does) {
        var elsewhere = pair.elsewhere().orElseThrow();
        return "the framework is eligible for %s on agent '%s'; allocator '%s' %s%s"
                .formatted(
                        Amounts.text(pair.review().allowed(pair.left())),
                        pair.agentId(),
                        elsewhere.name(),
                        does,
                        elsewhere
                                .offered()
                                .map(offered -> served(pair, offered))
                                .orElse(""));
    }

    /** Those that matter most to who asks: what it got itself, who got some of this agent, then the others. */
    private static String served(Pair pair, OffersMade offered) {
        var own = offered.columns().stream()
                .filter(column -> column.claimant().equals(pair.review().claimant()))
                .flatMap(Served::all);
        var here = pair.offers().stream()
                .filter(offer -> offer.madeAt().equals(offered.madeAt()))
                .map(Served::of);
        var all = offered.columns().stream().flatMap(Served::all);
        var named = Stream.of(own, here, all)
                .flatMap(some -> some)
                .distinct()
                .limit(Occupied.NAMED_MAX)
                .toList();
        int more = offered.size() - named.size();
        return ". In its latest allocation, at %s, %s%s"
                .formatted(
                        offered.madeAt(),
                        named.stream().map(Served::text).collect(Collectors.joining(", ")),
                        more > 0 ? ", plus %d more".formatted(more) : "");
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of();
    }
}
