package io.moorage.master.plugins.runtime;

import io.moorage.api.Filters;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;

/**
 * Keeps a plugin that refuses offers and wants them again at once from having them all the time: the one with the smallest share is
 * asked first, so nobody else would ever be. So many refusals a second are as it says; then each counts for a second, and a
 * revival beside it waits as long. Not thread-safe.
 */
public final class RefusalPacing {
    static final int BURST = 20;
    static final int PER_SECOND = 2;

    /** A round that launches so many tasks returns its other offers in order to continue, and raises the plugin's share. */
    static final int FULL_ROUND = 100;

    public static final Duration PAUSE = Duration.ofSeconds(1);

    private double tokens = BURST;
    private Instant filledAt = Instant.MAX;

    /**
     * What is left of a batch.
     *
     * @param postponed what is to be submitted after {@link #PAUSE}
     */
    public record Paced(Batch now, Batch postponed) {}

    public Paced pace(Batch batch, Instant at) {
        boolean revives = false;
        int declined = 0;
        int briefly = 0;
        int launched = 0;
        for (var call : batch.calls()) {
            revives |= call instanceof SchedulerCall.Revive;
            if (call instanceof SchedulerCall.Decline decline) {
                declined += decline.offerIds().size();
                briefly += hasty(decline) ? decline.offerIds().size() : 0;
            } else if (call instanceof SchedulerCall.Accept accept) {
                for (var operation : accept.operations()) {
                    launched += operation.tasks().size();
                }
            }
        }
        int hasty = revives ? declined : briefly;
        if (hasty == 0 || launched >= FULL_ROUND) {
            return new Paced(batch, Batch.NOTHING);
        }
        fill(at);
        tokens -= hasty;
        if (tokens >= 0) {
            return new Paced(batch, Batch.NOTHING);
        }
        tokens = Math.max(tokens, -1);
        var now = new ArrayList<SchedulerCall>();
        var postponed = new ArrayList<SchedulerCall>();
        for (var call : batch.calls()) {
            if (call instanceof SchedulerCall.Revive) {
                postponed.add(call);
            } else if (call instanceof SchedulerCall.Decline decline && hasty(decline)) {
                now.add(new SchedulerCall.Decline(decline.offerIds(), new Filters(PAUSE)));
            } else {
                now.add(call);
            }
        }
        return new Paced(new Batch(now), new Batch(postponed));
    }

    private static boolean hasty(SchedulerCall.Decline decline) {
        return decline.filters().refuse().compareTo(PAUSE) < 0;
    }

    private void fill(Instant at) {
        if (filledAt.isBefore(at)) {
            double seconds = Duration.between(filledAt, at).toMillis() / 1_000.0;
            tokens = Math.min(BURST, tokens + seconds * PER_SECOND);
        }
        filledAt = at;
    }
}
