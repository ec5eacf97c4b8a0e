package io.moorage.simulation;

import io.moorage.api.Resources;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.ClaimantExplanation;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Turn;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Asks now and then, just before a cycle, why each framework is not offered more, and holds the answer against what the cycle does. */
final class ExplanationCheck {
    private static final int CYCLES_BETWEEN = 150;
    private static final long NEVER = -1;

    private final SimWorld world;
    private final Map<Claimant, Integer> expected = new HashMap<>();
    private long askedThrough = NEVER;
    private boolean asking;
    private int cycles;

    ExplanationCheck(SimWorld world) {
        this.world = world;
    }

    void ask(Leadership current, Instant now) {
        if (++cycles % CYCLES_BETWEEN != 0 || current.full() || current.parkedTurns() > 0) {
            return;
        }
        if (current.nextSharing().filter(at -> at.isBefore(now.plusSeconds(1))).isPresent()) {
            return; // The planner may go first, and change what is free.
        }
        asking = true;
        expected.clear();
        for (var framework : current.released().live().frameworks().keySet()) {
            world.reach("command Explain");
            var question = new Question(new OfFramework(framework, Optional.empty()), Optional.empty(), Resources.NONE);
            current.submit(new Command.Explain(new Ticket(0), question), now);
        }
        asking = false;
        if (current.parkedTurns() > 0) {
            askedThrough = NEVER; // they are not released before the cycle
        }
    }

    void answered(Explanation explanation) {
        explanation.claimants().forEach(this::note);
    }

    private void note(ClaimantExplanation explained) {
        expected.put(explained.claimant(), explained.offered().count());
        for (var refusal : explained.refusals()) {
            world.reach("explained by " + refusal.rule());
            if (refusal.rule().equals("not-looked-at")) {
                throw world.broken("I2: no rule explains why '%s' is not offered free resources: %s"
                        .formatted(explained.claimant(), refusal.agents().examples()));
            }
        }
    }

    /** A cycle without offers has no turn. If that was predicted, the next turn is not the cycle's. */
    void cycleWasEmpty() {
        if (expected.values().stream().allMatch(count -> count == 0)) {
            askedThrough = NEVER;
        }
    }

    /** The cycle's turn is the first after the answers. */
    void released(Turn turn) {
        if (asking) {
            askedThrough = turn.number();
            return;
        }
        boolean isCycle = turn.number() == askedThrough + 1;
        askedThrough = NEVER;
        if (!isCycle) {
            return;
        }
        var made = new HashMap<Claimant, Integer>(); // agents, of which some may be offered in slices
        turn.changes().stream()
                .filter(OffersMade.class::isInstance)
                .flatMap(change -> ((OffersMade) change).columns().stream())
                .forEach(column -> made.merge(column.claimant(), regularAgents(column), Integer::sum));
        expected.values().removeIf(count -> count == 0);
        made.values().removeIf(count -> count == 0);
        if (!made.equals(expected)) {
            throw world.broken(
                    "I2: explain predicted the offers %s, but the offer cycle made %s.".formatted(expected, made));
        }
    }

    /** The question was about regular resources, so offers of only revocable ones are not predicted. */
    private static int regularAgents(ClaimantOffers column) {
        return (int) IntStream.range(0, column.size())
                .filter(row ->
                        !column.resources().get(row).nonRevocable().scalars().isEmpty())
                .mapToObj(column.agents()::get)
                .distinct()
                .count();
    }
}
