package io.moorage.master.events;

import io.moorage.grid.LeaderPosition;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Sequence;
import io.moorage.master.server.Waits;
import io.moorage.protocol.api.PeerApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Lets a standby answer reads from its copy. For each read it requests the leader's position and waits until the copy
 * includes it, so a client sees every write that was acknowledged before (the read index of Raft).
 */
public final class StandbyReads implements Feature {
    private static final String PATH = PeerApi.GET_PEER_POSITION.path();

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

    /** After this the read is forwarded to the leader. */
    private static final Duration CATCH_UP_MAX = Duration.ofMillis(200);

    private final Vertx vertx;
    private final Peers peers;
    private final MasterLoop loop;
    private final EventRing events;
    private final PeerClient client;

    /** The result of the last check. While it is false, reads are forwarded without waiting for the grid. */
    private volatile boolean keepsUp;

    public StandbyReads(Vertx vertx, Peers peers, MasterLoop loop, EventRing events) {
        this.vertx = vertx;
        this.peers = peers;
        this.loop = loop;
        this.events = events;
        client = new PeerClient(vertx, peers.clientOptions().setConnectTimeout((int) REQUEST_TIMEOUT.toMillis()));
    }

    @Override
    public void mount(Routes routes) {
        routes.readFrom(this::pinIfCurrent);
        routes.handle(PeerApi.GET_PEER_POSITION, call -> {
            var position = loop.position();
            call.respond(new PeerApi.PeerPosition(position.term(), position.turn(), position.taskTurn()));
        });
    }

    public boolean keepsUp() {
        return keepsUp;
    }

    /** Completes with whether the copy reached the leader's position in time. Never fails. */
    public Future<Boolean> check(Consumer<LeaderPosition> onPosition) {
        long requested = System.nanoTime();
        return requestPosition()
                .onSuccess(onPosition::accept)
                .compose(position ->
                        Waits.until(vertx, CATCH_UP_MAX, () -> loop.standby().confirm(position, requested)))
                .otherwise(false)
                .onSuccess(reached -> keepsUp = reached);
    }

    /** Fails if the leader runs a version without a shared grid. */
    private Future<LeaderPosition> requestPosition() {
        var leader = peers.otherLeader();
        if (leader.isEmpty()) {
            return Future.failedFuture("No other master leads.");
        }
        return client.get(leader.get(), PATH, REQUEST_TIMEOUT)
                .map(Buffer::toJsonObject)
                .map(json -> new LeaderPosition(json.getLong("term"), json.getLong("turn"), json.getLong("taskTurn")));
    }

    private void pinIfCurrent(RoutingContext context, Runnable next) {
        if (!keepsUp || !context.request().method().equals(HttpMethod.GET)) {
            next.run();
            return;
        }
        context.request().pause();
        context.addEndHandler(done -> context.request().resume());
        check(position -> {}).onSuccess(reached -> {
            var copy = loop.standby().current();
            if (reached && copy.leads() && !resumesOlderEvents(context)) {
                Visible.pin(context, copy);
                context.response().putHeader("x-moor-standby", peers.self().toString());
                context.request().resume();
            }
            next.run();
        });
    }

    /** The leader may still hold events that this master never received. */
    private boolean resumesOlderEvents(RoutingContext context) {
        return Sequence.parse(context.request().getHeader("last-event-id"))
                .filter(position -> events.after(position) instanceof EventRing.Next.Lost lost
                        && lost.newest().term() == position.term())
                .isPresent();
    }
}
