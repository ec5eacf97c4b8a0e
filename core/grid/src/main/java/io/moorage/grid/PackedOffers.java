package io.moorage.grid;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.OffersMade;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The changes of a turn with many offers, in a form that stores equal resources once. Resources are most of the cost of
 * encoding and decoding an offer.
 *
 * @param position the index of the offers among the turn's changes
 */
record PackedOffers(
        List<Change> others,
        int position,
        long firstNumber,
        Instant madeAt,
        List<Resources> distinct,
        List<Column> columns) {
    /** Smaller turns keep the plain form, which the standbys of every release can read. */
    static final int OFFERS_MIN = 2_000;

    /** @param resources for each agent, an index into the distinct resources */
    record Column(Claimant claimant, List<AgentId> agents, List<Integer> resources, List<Claimant> sharers) {}

    /** Packs a turn's changes, unless they have few offers. */
    static Optional<PackedOffers> of(List<Change> changes) {
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i) instanceof OffersMade made && made.size() >= OFFERS_MIN) {
                var others = new ArrayList<>(changes);
                others.remove(i);
                return Optional.of(pack(others, i, made));
            }
        }
        return Optional.empty();
    }

    private static PackedOffers pack(List<Change> others, int position, OffersMade made) {
        var indexes = new LinkedHashMap<Resources, Integer>();
        var columns = new ArrayList<Column>();
        for (var offers : made.columns()) {
            var resources = new ArrayList<Integer>(offers.size());
            offers.resources().forEach(one -> resources.add(indexes.computeIfAbsent(one, added -> indexes.size())));
            columns.add(new Column(offers.claimant(), offers.agents(), resources, offers.sharers()));
        }
        return new PackedOffers(
                others, position, made.firstNumber(), made.madeAt(), List.copyOf(indexes.keySet()), columns);
    }

    List<Change> unpack() {
        var offers = columns.stream()
                .map(column -> new ClaimantOffers(
                        column.claimant(),
                        column.agents(),
                        column.resources().stream().map(distinct::get).toList(),
                        column.sharers()))
                .toList();
        var changes = new ArrayList<>(others);
        changes.add(position, new OffersMade(firstNumber, madeAt, offers));
        return changes;
    }
}
