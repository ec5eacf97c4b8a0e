package io.moorage.engine.command.scheduler;

import io.moorage.api.FrameworkId;
import io.moorage.api.MinAllocatable;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall.UpdateFramework;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.DurableChange.FrameworkSubscribed;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.rule.LegalConstraints;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.LiveAgent;
import java.util.Optional;

/** A framework says anew who it is. What it was offered and would not be offered now is rescinded. */
final class UpdateFrameworkHandler {
    Result.Outcome handle(View view, FrameworkId id, UpdateFramework call) {
        var draft = new Result.Draft();
        var problem = LegalConstraints.problem(call.info());
        if (problem.isPresent()) {
            draft.effect(new Note("Framework '%s' was not updated. %s".formatted(id.value(), problem.get())));
            Outbox.send(view, draft, id, new SchedulerEvent.UpdateRefused(problem.get()));
            return draft.build();
        }
        var plugin = view.framework(id).flatMap(framework -> framework.plugin());
        draft.change(new FrameworkSubscribed(id, call.info(), plugin));
        var over = view.live().offers().offeredTo(id).stream()
                .filter(offer ->
                        !wouldBeMade(view, call, offer, offer.roleOf(id).orElseThrow()))
                .toList();
        Rescinds.from(view, draft, id, over);
        return draft.change(new FrameworkUpdated(id, call.info())).build();
    }

    private static MinAllocatable minimum(View view, OfferTerms terms) {
        var own = terms.minAllocatable();
        return own.orElse(view.config().allocation().minAllocatable());
    }

    private static Optional<OfferSlice> sliceOf(View view, MadeOffer offer) {
        return view.live()
                .framework(offer.frameworkId())
                .flatMap(framework -> framework.info().offerTerms(offer.role()).slice());
    }

    private static boolean wouldBeMade(View view, UpdateFramework call, MadeOffer offer, Role role) {
        var terms = call.info().offerTerms(role);
        var rules = OfferRules.of(view.config().allocation());
        Optional<LiveAgent> agent = view.agent(offer.agentId());
        // Offer terms ask for revocable resources without the capability.
        var resources = terms.revocable().isPresent() ? offer.resources().nonRevocable() : offer.resources();
        return call.info().roles().contains(role)
                && terms.slice().equals(sliceOf(view, offer))
                && (offer.sharers().isEmpty() || terms.optimistic())
                && resources.knownTo(call.info().capabilities()).equals(resources)
                && minimum(view, terms).reachedBy(offer.resources())
                && agent.filter(of -> rules.mayBeOffered(call.info(), role, of.info()))
                        .isPresent();
    }
}
