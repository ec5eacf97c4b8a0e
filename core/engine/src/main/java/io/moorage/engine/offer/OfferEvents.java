package io.moorage.engine.offer;

import io.moorage.api.FrameworkId;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Effect.SendOffers;
import io.moorage.engine.effect.UnrenderedOffers;
import io.moorage.engine.effect.UnrenderedOffers.Column;
import io.moorage.engine.state.LiveFramework;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What one cycle tells frameworks: an event for each that may accept anything that it could not accept before. */
final class OfferEvents {
    private final View view;
    private final Map<FrameworkId, List<Column>> byFramework = new LinkedHashMap<>();

    private final List<Column> cycle = new ArrayList<>();

    OfferEvents(View view) {
        this.view = view;
    }

    void add(OffersMade made) {
        long number = made.firstNumber();
        for (var column : made.columns()) {
            add(number, column);
            cycle.add(new Column(number, column));
            for (var sharer : column.sharers()) {
                add(number, column.seenBy(sharer));
            }
            number += column.size();
        }
    }

    /** Offers of one cycle often have numbers without a gap: a column for each row of them. */
    void add(OffersShared shared) {
        var numbers = shared.numbers();
        int from = 0;
        for (int to = 1; to <= numbers.size(); to++) {
            if (to == numbers.size() || numbers.get(to) != numbers.get(to - 1) + 1) {
                var offers = numbers.subList(from, to).stream()
                        .map(number -> view.live().offers().find(number).orElseThrow())
                        .toList();
                add(
                        numbers.get(from),
                        new ClaimantOffers(
                                shared.sharer(),
                                offers.stream().map(MadeOffer::agentId).toList(),
                                offers.stream().map(MadeOffer::resources).toList()));
                from = to;
            }
        }
    }

    private void add(long firstNumber, ClaimantOffers column) {
        byFramework
                .computeIfAbsent(column.claimant().frameworkId(), id -> new ArrayList<>(1))
                .add(new Column(firstNumber, column));
    }

    List<Effect> build() {
        var events = new ArrayList<Effect>(byFramework.size());
        var all = List.copyOf(cycle);
        byFramework.forEach((id, own) -> view.live()
                .framework(id)
                .flatMap(LiveFramework::incarnation)
                .ifPresent(incarnation -> events.add(new SendOffers(
                        id, incarnation, new UnrenderedOffers(view.state(), own, all, view.launchPolicy())))));
        return events;
    }
}
