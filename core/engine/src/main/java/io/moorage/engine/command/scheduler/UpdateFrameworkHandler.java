package io.moorage.engine.command.scheduler;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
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
import io.moorage.engine.state.RecordedDefaults;
import io.moorage.link.previous.PreviousDefaults;
import io.moorage.link.previous.PreviousMasters;
import java.util.Optional;

/**
 * Replaces a framework's description. Offers that a plugin would not get now are rescinded. As in Mesos, other frameworks keep
 * offers that only fail their new filters.
 */
final class UpdateFrameworkHandler {
    Result.Outcome handle(View view, FrameworkId id, UpdateFramework call) {
        var draft = new Result.Draft();
        var problem = LegalConstraints.problem(call.info());
        if (problem.isPresent()) {
            draft.effect(new Note("Framework '%s' was not updated. %s".formatted(id.value(), problem.get())));
            Outbox.send(view, draft, id, new SchedulerEvent.UpdateRefused(problem.get()));
            return draft.build();
        }
        var before = view.framework(id);
        var plugin = before.flatMap(framework -> framework.plugin());
        // A plugin does not know the address that the master gave it when it subscribed.
        var info = before.filter(framework -> plugin.isPresent())
                .map(framework -> PreviousMasters.keepLabel(framework.info(), call.info())
                        .withDefaultAddress(
                                framework.info().hostname(), framework.info().webuiUrl()))
                .map(given ->
                        PreviousDefaults.label(plugin.orElseThrow(), given, RecordedDefaults.of(view.decided(), false)))
                .orElse(call.info());
        draft.change(new FrameworkSubscribed(id, info, plugin));
        var over = view.live().offers().offeredTo(id).stream()
                .filter(offer -> {
                    var role = offer.roleOf(id).orElseThrow();
                    return !isUsable(view, info, offer, role)
                            || (!view.usesMesosApi(id) && !passesFilters(view, info, offer, role));
                })
                .toList();
        Rescinds.from(view, draft, id, over);
        return draft.change(new FrameworkUpdated(id, info)).build();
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

    private static boolean isUsable(View view, FrameworkInfo info, MadeOffer offer, Role role) {
        var terms = info.offerTerms(role);
        // Offer terms ask for revocable resources without the capability.
        var resources = terms.revocable().isPresent() ? offer.resources().nonRevocable() : offer.resources();
        return info.roles().contains(role)
                && terms.slice().equals(sliceOf(view, offer))
                && (offer.sharers().isEmpty() || terms.optimistic())
                && resources.knownTo(info.capabilities()).equals(resources);
    }

    private static boolean passesFilters(View view, FrameworkInfo info, MadeOffer offer, Role role) {
        var rules = OfferRules.of(view.config().allocation());
        return minimum(view, info.offerTerms(role)).reachedBy(offer.resources())
                && view.agent(offer.agentId())
                        .filter(agent -> rules.mayBeOffered(info, role, agent.info()))
                        .isPresent();
    }
}
