package io.moorage.engine.command;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.OffersLeft;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.state.LiveAgent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Ends offers, and says so to all that hold them. */
public final class Rescinds {
    private Rescinds() {}

    public static void offer(View view, Result.Draft draft, MadeOffer offer, Cause cause) {
        draft.change(new OfferEnded(offer.id(), Optional.of(OfferEnd.of(cause))));
        offer.offeredTo().forEach(id -> tell(view, draft, offer, id));
    }

    /** The framework itself ended it: only the others must be told. */
    public static void ofOthers(View view, Result.Draft draft, MadeOffer offer, FrameworkId frameworkId, Cause cause) {
        var end = Optional.of(OfferEnd.by(frameworkId, cause))
                .filter(one -> !offer.sharers().isEmpty());
        draft.change(new OfferEnded(offer.id(), end));
        offer.offeredTo().filter(id -> !id.equals(frameworkId)).forEach(id -> tell(view, draft, offer, id));
    }

    private static void tell(View view, Result.Draft draft, MadeOffer offer, FrameworkId frameworkId) {
        Outbox.send(view, draft, frameworkId, new SchedulerEvent.Rescind(offer.id()));
    }

    /** What a framework that does not hear it any more held is free again; what it shared is the others'. */
    public static void silently(View view, Result.Draft draft, FrameworkId frameworkId) {
        giveUp(view, draft, frameworkId, view.live().offers().offeredTo(frameworkId));
    }

    /** The framework itself gives them up: those that it holds end for all, those that it shares stay the others'. */
    public static void giveUp(View view, Result.Draft draft, FrameworkId frameworkId, List<MadeOffer> offers) {
        var left = new ArrayList<Long>();
        for (var offer : offers) {
            if (offer.frameworkId().equals(frameworkId)) {
                ofOthers(view, draft, offer, frameworkId, Cause.GIVEN_UP);
            } else {
                left.add(view.live().offers().numberOf(offer.id()));
            }
        }
        if (!left.isEmpty()) {
            draft.change(new OffersLeft(frameworkId, left));
        }
    }

    /** The framework may have them no more, and is told so; those that it only shared stay the others'. */
    public static void from(View view, Result.Draft draft, FrameworkId frameworkId, List<MadeOffer> offers) {
        giveUp(view, draft, frameworkId, offers);
        offers.forEach(offer -> tell(view, draft, offer, frameworkId));
    }

    /** Offers of the agent that have some of these shared volumes, but for those that are over already. */
    public static void holding(
            View view, Result.Draft draft, LiveAgent agent, Resources volumes, List<MadeOffer> over) {
        if (!volumes.isEmpty()) {
            view.allocation().offersOf(agent.id()).stream()
                    .filter(offer -> !over.contains(offer)
                            && !offer.resources().intersect(volumes).isEmpty())
                    .forEach(offer -> offer(view, draft, offer, Cause.CONVERTED));
        }
    }

    public static void offersOf(View view, Result.Draft draft, LiveAgent agent, Cause cause) {
        view.allocation().offersOf(agent.id()).forEach(offer -> offer(view, draft, offer, cause));
    }
}
