package io.moorage.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerEvent.Requested;
import io.moorage.workload.http.Answer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A scheduler whose every event is one turn and one batch: the event or the request is dealt with, then the turn is settled. Called by
 * its host from one thread at a time; none of its methods may block.
 */
@Experimental(since = "0.1")
public abstract class TurnScheduler implements Scheduler {
    /** Where the master passes on what it is asked of work that waits: the plugin's id and the work's follow. */
    public static final String EXPLAIN_PATH = "/moorage/v1/explain/work/";

    /** A week, as Marathon's and Chronos' default. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofDays(7);

    private final Logger log = System.getLogger(getClass().getName());

    /**
     * A framework of the role '*' whose tasks run on for a week without a master.
     *
     * @param pathPrefixes what is asked below them is passed on to the scheduler
     */
    public static SchedulerDescription describe(String name, List<String> pathPrefixes) {
        var capabilities = Set.of(
                FrameworkCapability.PARTITION_AWARE,
                FrameworkCapability.TASK_KILLING_STATE,
                FrameworkCapability.RESERVATION_REFINEMENT);
        var framework = new FrameworkInfo(name, "", List.of(Role.DEFAULT), FAILOVER_TIMEOUT, capabilities, "", "");
        return new SchedulerDescription(framework, pathPrefixes);
    }

    @Override
    public final Batch on(Delivery delivery) {
        var turn = new Turn(delivery);
        if (delivery.event() instanceof Requested requested) {
            turn.call(new Respond(requested.requestId(), answered(turn, requested.request())));
        } else {
            on(turn, delivery.event());
        }
        settle(turn);
        return turn.toBatch();
    }

    /** Deals with an event that is no request. What it throws goes to the host, which shows it. */
    protected abstract void on(Turn turn, SchedulerEvent event);

    /** Answers a request; if it throws, that is logged and {@link #failure()} is the answer. */
    protected abstract Response answer(Turn turn, Request request);

    /** What is answered where {@link #answer} fell over a bug. */
    protected abstract Response failure();

    /** The end of each turn, also after a request that failed: what changed is acted upon, and put. */
    protected abstract void settle(Turn turn);

    /**
     * What waits under that id, for whoever asks the master why: {@link io.moorage.workload.offer.WaitingWork} writes it. Absent if
     * nothing of that id is known.
     */
    protected Optional<JsonNode> waiting(Turn turn, String id) {
        return Optional.empty();
    }

    private Response explain(Turn turn, String rest) {
        var id = rest.substring(rest.indexOf('/') + 1); // the first segment is the plugin
        return waiting(turn, id)
                .map(work -> Answer.json(200, work))
                .orElseGet(() -> Answer.message(404, "No workload with id '%s' exists.".formatted(id)));
    }

    private Response answered(Turn turn, Request request) {
        try {
            if (request.path().startsWith(EXPLAIN_PATH)) {
                return explain(turn, request.path().substring(EXPLAIN_PATH.length()));
            }
            return answer(turn, request);
        } catch (RuntimeException e) {
            log.log(Level.ERROR, "Request %s failed.".formatted(request.path()), e);
            return failure();
        }
    }
}
