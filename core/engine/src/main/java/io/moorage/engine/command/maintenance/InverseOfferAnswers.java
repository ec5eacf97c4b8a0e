package io.moorage.engine.command.maintenance;

import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOfferStatus;
import io.moorage.api.OfferId;
import io.moorage.engine.change.LiveChange.InverseOfferAnswered;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Keeps what a framework says to inverse offers. One that is over already is no error. */
public final class InverseOfferAnswers {
    /** Nobody is asked again earlier; the allocation interval of Mesos. */
    private static final Duration AGAIN_MIN = Duration.ofSeconds(1);

    private InverseOfferAnswers() {}

    public static Result.Outcome answer(
            View view,
            FrameworkId frameworkId,
            List<OfferId> ids,
            InverseOfferStatus status,
            Filters filters,
            Instant now) {
        var wait = filters.refuse().compareTo(AGAIN_MIN) < 0 ? AGAIN_MIN : filters.refuse();
        var draft = new Result.Draft();
        ids.stream()
                .distinct()
                .flatMap(id -> view.live().inverseOffers().find(id, frameworkId).stream())
                .forEach(standing -> draft.change(
                        new InverseOfferAnswered(standing.agentId(), frameworkId, status, now, now.plus(wait))));
        return draft.build();
    }
}
