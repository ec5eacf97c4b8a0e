package io.moorage.workload.offer;

import io.moorage.api.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The offers of a round, those with the most revocable resources left first. A lack of memory evicts a task and a lack of
 * CPU starves it, so the rank is the product of both.
 */
final class RevocableRanking {
    private final TreeSet<Ranked> ranked = new TreeSet<>(
            Comparator.comparingDouble((Ranked one) -> -one.room()).thenComparingInt(Ranked::position));

    private record Ranked(AgentOffer offer, double room, int position) {}

    RevocableRanking(List<AgentOffer> offers) {
        offers.forEach(offer -> add(offer, ranked.size()));
    }

    /** Passes offers to {@code launch} until it succeeds, and returns whether it did. */
    boolean launchOnFirst(Predicate<AgentOffer> launch) {
        var used = ranked.stream().filter(one -> launch.test(one.offer())).findFirst();
        used.ifPresent(one -> {
            ranked.remove(one);
            add(one.offer(), one.position());
        });
        return used.isPresent();
    }

    private void add(AgentOffer offer, int position) {
        var free = offer.free(RoleClaim.of(offer.role()).withRevocable(true));
        ranked.add(new Ranked(offer, free.units(Resources.CPUS) * free.units(Resources.MEM), position));
    }
}
