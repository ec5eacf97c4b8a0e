package io.moorage.engine.offer;

import io.moorage.api.demand.Shape;
import io.moorage.engine.allocation.AllocationIndex;
import io.moorage.engine.allocation.ClusterResourceCycle;
import io.moorage.engine.allocation.Plan;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.AskedAgain;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.command.Command.MakeOffers;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.Result.Outcome;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Offers what is free to those whom the allocator names: one change for all offers, one event for each framework. */
public final class OfferCycle implements Handler<MakeOffers> {
    private final Allocators allocators;
    private final OutsidePlans outside;
    private final AllocationIndex index;
    private final BiFunction<Claimant, Instant, List<Shape>> waiting;

    /** @param index settled whenever a cycle is handled; read here, written by whoever applies the changes */
    public OfferCycle(
            Allocators allocators,
            OutsidePlans outside,
            AllocationIndex index,
            BiFunction<Claimant, Instant, List<Shape>> waiting) {
        this.waiting = waiting;
        this.allocators = allocators;
        this.outside = outside;
        this.index = index;
    }

    @Override
    public Outcome handle(View view, MakeOffers command, Instant now) {
        var late = outside.giveUpIfLate(now);
        if (late.isPresent()) {
            index.lookAgain();
        }
        ClusterResourceCycle.liftFilter(index, view.state());
        var joined = index.joined(view.live().offers());
        if (outside.decides(now)) {
            if (!index.anythingToGrant()) {
                return outcome(view, joined, index, new Plan(), now);
            }
            outside.ask(now, number -> index.snapshot(view.state(), number, claimant -> waiting.apply(claimant, now)));
            return outcome(view, joined, List.of(), Optional.empty(), now);
        }
        var outcome = outcome(view, joined, index, allocators.bundled().plan(index), now);
        if (late.isEmpty()) {
            return outcome;
        }
        var effects = new ArrayList<Effect>(late.stream().toList());
        effects.addAll(outcome.effects());
        return new Outcome(outcome.changes(), effects);
    }

    static Outcome offers(View view, AllocationIndex index, Plan plan, Instant now) {
        return outcome(view, List.of(), index, plan, now);
    }

    private static Outcome outcome(
            View view, List<OffersShared> joined, AllocationIndex index, Plan plan, Instant now) {
        var draft = new Result.Draft();
        LimitEvictions.evict(view, draft, index.excessOverLimits(view.state()));
        index.addRevocable(view.state(), plan)
                .forEach(offer -> Rescinds.offer(view, draft, offer, OfferEnd.Cause.REVOKED));
        ClusterResourceCycle.addTo(plan, index, view.state());
        var offers = outcome(view, joined, index.shared(plan.columns(index)), index.askAgain(plan), now);
        offers.changes().forEach(draft::change);
        offers.effects().forEach(draft::effect);
        return draft.build();
    }

    private static Outcome outcome(
            View view,
            List<OffersShared> joined,
            List<ClaimantOffers> columns,
            Optional<Claimant> silent,
            Instant now) {
        var changes = new ArrayList<Change>(joined);
        var events = new OfferEvents(view);
        joined.forEach(events::add);
        if (!columns.isEmpty()) {
            var made = new OffersMade(view.live().offers().nextNumber(), now, columns);
            changes.add(made);
            events.add(made);
        }
        silent.ifPresent(one -> changes.add(new AskedAgain(one.frameworkId(), Set.of(one.role()))));
        return changes.isEmpty() ? Outcome.NOTHING : new Outcome(changes, events.build());
    }
}
