package io.moorage.master.server;

import io.moorage.api.AgentId;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import io.moorage.protocol.Consistency;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Selects the state that a read shows, and rejects the read if that state may be outdated or lack tasks. */
public final class ReadBarrier {
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);
    private static final int NAMED_AGENTS_MAX = 3;

    private final MasterLoop loop;
    private final BiConsumer<RoutingContext, String> unavailable;

    /** Creates a barrier that sends its 503 responses through {@code unavailable}. */
    public ReadBarrier(MasterLoop loop, BiConsumer<RoutingContext, String> unavailable) {
        this.loop = loop;
        this.unavailable = unavailable;
    }

    /** Runs {@code read} with the state pinned to the request, or responds with 503. */
    public void pass(RoutingContext context, Consistency consistency, Runnable read) {
        select(context, consistency, () -> {
            if (consistency == Consistency.TASKS && loop.firstReads().goFirst()) {
                var end = loop.firstReads().add();
                context.addEndHandler(done -> end.run());
            }
            read.run();
        });
    }

    /** Like {@link #pass}, for a stream of tasks. Its response never ends, so returning agents do not wait for it. */
    public void passStream(RoutingContext context, Runnable open) {
        select(context, Consistency.TASKS, open);
    }

    private void select(RoutingContext context, Consistency consistency, Runnable read) {
        var copy = Visible.pinned(context);
        if (copy.isPresent()) {
            serve(context, copy.get(), consistency, read);
            return;
        }
        var now = loop.published();
        if (consistency == Consistency.LEADER && now.leads()) {
            serve(context, now, consistency, read);
            return;
        }
        var after = Sequence.parse(context.request().getHeader("x-moor-after"));
        var current = Waits.until(
                context.vertx(),
                WAIT_MAX,
                () -> !loop.published().leads()
                        || (loop.holdsLease() && after.map(this::reached).orElse(true)));
        keepingBody(context.request(), current)
                .map(inTime -> {
                    var published = loop.published();
                    if (!published.leads()) {
                        unavailable.accept(context, "This master is not the leader.");
                    } else if (inTime || loop.holdsLease()) {
                        serve(context, published, consistency, read);
                    } else {
                        unavailable.accept(context, "This master cannot reach a majority of the masters.");
                    }
                    return inTime;
                })
                .onFailure(context::fail);
    }

    /** Vert.x discards a body that arrives before a handler reads it, so the request is paused during the wait. */
    private static <T> Future<T> keepingBody(HttpServerRequest request, Future<T> wait) {
        if (wait.isComplete() || request.isEnded()) {
            return wait;
        }
        request.pause();
        return wait.andThen(done -> request.resume());
    }

    private boolean reached(Sequence after) {
        var now = Sequence.of(loop.published());
        return now.term() > after.term() || (now.term() == after.term() && now.turn() >= after.turn());
    }

    private void serve(RoutingContext context, Published published, Consistency consistency, Runnable read) {
        var unknown = consistency == Consistency.TASKS ? published.state().unknownAgents() : List.<AgentId>of();
        if (unknown.isEmpty()
                || overdueDuringHold(published.state())
                || "true".equals(context.request().getParam("partial"))) {
            Visible.pin(context, published);
            read.run();
            Visible.unpin(context);
        } else {
            unavailable.accept(context, incomplete(published.state(), unknown));
        }
    }

    /** A hold marks no agent unreachable, so a dead agent would block reads until the confirmation. */
    private static boolean overdueDuringHold(ClusterState state) {
        return state.decided().held()
                && state.live().awaited().values().stream().allMatch(Instant.now()::isAfter);
    }

    private static String incomplete(ClusterState state, List<AgentId> unknown) {
        var hosts = unknown.stream()
                .limit(NAMED_AGENTS_MAX)
                .flatMap(id -> state.decided().agent(id).stream())
                .map(AdmittedAgent::hostname)
                .collect(Collectors.joining(", ", "", unknown.size() > NAMED_AGENTS_MAX ? ", ..." : ""));
        return "Cannot list all tasks yet: waiting for %d agent(s) to re-register (%s). Retry shortly, or add ?partial=true to the URL."
                .formatted(unknown.size(), hosts);
    }
}
