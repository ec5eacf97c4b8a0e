package io.moorage.master.plugins.runtime;

import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The offers that a plugin was told and has said nothing of. Nobody else has their resources meanwhile, and once they time out the same
 * plugin is asked first again, for its share is the smallest: so they are refused for it, each time for longer. Not thread-safe.
 */
public final class HeldOffers {
    /** The first refusal lasts so many times as long as offers may be held. */
    static final int REFUSED_TIMES = 6;

    static final Duration REFUSED_MAX = Duration.ofMinutes(10);

    private final Duration held;
    private final Map<OfferId, Instant> since = new LinkedHashMap<>();
    private final BackoffPolicy refusals;
    private Duration refused;

    /** What is to be refused for the plugin. */
    public record Refusal(List<OfferId> offers, Duration time) {}

    public HeldOffers(Duration held) {
        this.held = held;
        this.refusals = BackoffPolicy.doubling(held.multipliedBy(REFUSED_TIMES), REFUSED_MAX);
        this.refused = refusals.first();
    }

    public void told(SchedulerEvent event, Instant now) {
        if (event instanceof SchedulerEvent.Offers offers) {
            offers.offers().stream().map(Offer::id).forEach(id -> since.put(id, now));
        } else if (event instanceof SchedulerEvent.Rescind rescind) {
            since.remove(rescind.offerId());
        }
    }

    public void said(Batch batch) {
        for (var call : batch.calls()) {
            switch (call) {
                case SchedulerCall.Accept accept -> answered(accept.offerIds());
                case SchedulerCall.Decline decline -> answered(decline.offerIds());
                default -> {}
            }
        }
    }

    /** They were refused for it already. */
    public void forget(List<OfferId> offers) {
        offers.forEach(since::remove);
    }

    private void answered(List<OfferId> offers) {
        int before = since.size();
        forget(offers);
        if (since.size() < before) {
            refused = refusals.first();
        }
    }

    /** Those that are held for too long, each told once. */
    public Optional<Refusal> takeOverdue(Instant now) {
        var overdue = new ArrayList<OfferId>();
        for (var entries = since.entrySet().iterator(); entries.hasNext(); ) {
            var entry = entries.next();
            if (entry.getValue().plus(held).isAfter(now)) {
                break;
            }
            overdue.add(entry.getKey());
            entries.remove();
        }
        if (overdue.isEmpty()) {
            return Optional.empty();
        }
        var refusal = new Refusal(List.copyOf(overdue), refused);
        refused = refusals.after(refused);
        return Optional.of(refusal);
    }

    public void clear() {
        since.clear();
    }
}
