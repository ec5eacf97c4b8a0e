package io.moorage.framework;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.InverseOffer;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.MachineChoice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Lets the tasks of jobs use the time until the deadline of a drain. */
public final class JobDrains {
    /** Short, so that the drain continues soon after the last task that is worth waiting for was cancelled. */
    private static final Filters ASK_AGAIN = new Filters(Duration.ofSeconds(2));

    private JobDrains() {}

    /**
     * Returns whether a running task is worth waiting for. One on an interruptible machine needs the provider's notice period
     * to save its work, and a revocable one is no reason to keep a machine.
     */
    public static boolean waitsFor(Map<String, String> location, boolean revocable) {
        return !revocable && !MachineChoice.onInterruptible(location);
    }

    /**
     * Accepts the inverse offers of drains, which postpones their kills, and returns the other inverse offers.
     *
     * @param worthWaiting whether an agent has a task that should finish there
     */
    public static List<InverseOffer> postpone(Turn turn, List<InverseOffer> offers, Predicate<AgentId> worthWaiting) {
        var others = new ArrayList<InverseOffer>();
        for (var offer : offers) {
            if (offer.drainDeadline().isPresent() && worthWaiting.test(offer.agentId())) {
                turn.call(new SchedulerCall.AcceptInverseOffers(List.of(offer.id()), ASK_AGAIN));
            } else {
                others.add(offer);
            }
        }
        return others;
    }
}
