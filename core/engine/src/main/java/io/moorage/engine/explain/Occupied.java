package io.moorage.engine.explain;

import io.moorage.api.Resources;
import io.moorage.engine.state.LiveTask;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Who holds an agent, and who would have to let go of how much. */
final class Occupied {
    /** So that a sentence stays one. */
    static final int NAMED_MAX = 3;

    private Occupied() {}

    static String byWhom(Pair pair) {
        var holders = new ArrayList<String>();
        pair.holders()
                .forEach(task -> holders.add("task '%s' of framework '%s' holds %s"
                        .formatted(
                                task.key().taskId().value(),
                                pair.frameworkName(task),
                                Amounts.text(task.info().resources()))));
        pair.offers()
                .forEach(offer -> holders.add("%s is offered to framework '%s' in role '%s'"
                        .formatted(
                                Amounts.text(offer.resources()),
                                offer.frameworkId().value(),
                                offer.role().value())));
        int more = holders.size() - NAMED_MAX;
        var named = holders.stream().limit(NAMED_MAX).collect(Collectors.joining(", "));
        return holders.isEmpty()
                ? "no task or offer holds the remaining resources"
                : more > 0 ? named + " and %d more".formatted(more) : named;
    }

    /** Offers come back by themselves, so those that have some of it are named before tasks. */
    static List<Advice> free(Pair pair, Resources lack) {
        var offers = pair.offers().stream()
                .filter(offer -> lack.isEmpty()
                        || !Amounts.lack(lack, pair.review().usable(offer.resources()))
                                .equals(lack))
                .toList();
        if (!offers.isEmpty()) {
            return offers.stream()
                    .limit(NAMED_MAX)
                    .<Advice>map(offer -> new Advice.AnswerOffer(offer.id(), offer.frameworkId()))
                    .toList();
        }
        var holders = new ArrayList<Advice.Holder>();
        var rest = lack;
        for (LiveTask task : pair.holders()) {
            if (rest.isEmpty()) {
                break;
            }
            var holds =
                    pair.review().usable(task.info().resources()).flattened().scalars();
            var less = Amounts.lack(rest, holds);
            if (!less.equals(rest)) {
                holders.add(new Advice.Holder(task.key(), pair.frameworkName(task), holds));
                rest = less;
            }
        }
        return List.of(new Advice.FreeOnAgent(pair.agent().id(), lack, holders));
    }
}
