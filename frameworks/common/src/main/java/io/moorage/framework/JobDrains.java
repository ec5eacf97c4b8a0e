package io.moorage.framework;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.InverseOffer;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Lets the tasks of jobs use the time until the deadline of a drain.
 *
 * @param enabled false in a cluster with defaults before 0.5, where a drain does not wait for jobs in the older syntax
 */
public record JobDrains(boolean enabled) {
    /** Short, so that the drain continues soon after the last task that is worth waiting for was cancelled. */
    private static final Filters ASK_AGAIN = new Filters(Duration.ofSeconds(2));

    public static JobDrains of(Start start) {
        return new JobDrains(ClusterDefaults.of(start).atLeast(5));
    }

    /**
     * Returns whether a running task is worth waiting for. One on an interruptible machine needs the provider's notice period
     * to save its work, and a revocable one is no reason to keep a machine.
     */
    public static boolean waitsFor(Map<String, String> location, boolean revocable) {
        return !revocable && !MachineChoice.onInterruptible(location);
    }

    /** Returns whether drains wait for a job's tasks. They always do for a job in the format {@code moorage: 1}. */
    public boolean covers(TaskSpec job) {
        return enabled || job.options().origin().isPresent();
    }

    /**
     * Accepts the inverse offers of drains, which postpones their kills, and returns the other inverse offers.
     *
     * @param worthWaiting whether an agent has a task that should finish there
     */
    public List<InverseOffer> postpone(Turn turn, List<InverseOffer> offers, Predicate<AgentId> worthWaiting) {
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
