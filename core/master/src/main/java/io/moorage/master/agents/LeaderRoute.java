package io.moorage.master.agents;

import io.moorage.master.peers.Peers;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.AgentLinkApi;
import io.vertx.core.Promise;
import io.vertx.ext.web.RoutingContext;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A long poll by which agents learn of a new leader: {@code GET /moorage/v1/agent/leader?after=TERM}. The responses are spread
 * over a short time once a later term has a leader. Without one, they have status 204 after 20 seconds.
 */
public final class LeaderRoute implements Feature {
    private static final long WAIT_MILLIS = 20_000;
    private static final int WAITING_MAX = 60_000;

    /** Agents wait five seconds longer than {@link #WAIT_MILLIS} for the response. */
    private static final int SPREAD_MILLIS_MAX = 4_000;

    private final Peers peers;
    private final AgentEntrance entrance;
    private final Map<Promise<AgentLinkApi.Leader>, Long> waiting = new ConcurrentHashMap<>();

    public LeaderRoute(Peers peers, AgentEntrance entrance) {
        this.peers = peers;
        this.entrance = entrance;
    }

    @Override
    public void mount(Routes routes) {
        peers.onChange(() -> complete(waiting));
        routes.add(AgentLinkApi.AWAIT_LEADER, this::handle);
    }

    private void handle(RoutingContext context) {
        var after = context.request().getParam("after", "");
        try {
            entrance.enter(context.request());
        } catch (CertificateException e) {
            Answers.refuse(context, 403, String.valueOf(e.getMessage()));
            return;
        }
        if (!after.matches("\\d{1,18}")) {
            Answers.refuse(context, 400, "The parameter 'after' must be a term number.");
        } else if (waiting.size() >= WAITING_MAX || peers.others().isEmpty()) {
            Answers.later(context, "This master has no peers, or too many agents are waiting.");
        } else {
            await(context, Long.parseLong(after));
        }
    }

    private void await(RoutingContext context, long after) {
        var eventLoop = context.vertx().getOrCreateContext();
        var elected = Promise.<AgentLinkApi.Leader>promise();
        long timer = context.vertx().setTimer(WAIT_MILLIS, id -> elected.tryFail("No election."));
        waiting.put(elected, after);
        elected.future()
                .compose(leader -> context.vertx()
                        .timer(delayMillis(
                                waiting.size(), ThreadLocalRandom.current().nextDouble()))
                        .map(leader))
                .onComplete(result -> eventLoop.runOnContext(ignored -> {
                    waiting.remove(elected);
                    context.vertx().cancelTimer(timer);
                    if (result.succeeded()) {
                        Answers.json(context, 200, result.result());
                    } else if (!context.response().closed()) {
                        context.response().setStatusCode(204).end();
                    }
                }));
        complete(Map.of(elected, after));
    }

    /** An agent connects as soon as it has the response, and each handshake costs the new leader about a millisecond. */
    static long delayMillis(int agents, double random) {
        return 1 + (long) (Math.min(agents, SPREAD_MILLIS_MAX) * random);
    }

    private void complete(Map<Promise<AgentLinkApi.Leader>, Long> requests) {
        long term = peers.term();
        peers.leader().ifPresent(leader -> {
            var response =
                    new AgentLinkApi.Leader(peers.clusterId().orElseThrow().value(), term, leader.toString());
            requests.forEach((request, after) -> {
                if (term > after) {
                    request.tryComplete(response);
                }
            });
        });
    }
}
