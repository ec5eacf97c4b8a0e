package io.moorage.master.exec;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.SharedSlots;
import io.moorage.master.transfers.Tickets;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.WebSocketBase;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The exec sessions of this master. A client connects with a single-use ticket; its agent then gets another and opens a
 * second connection. So agents need no reachable port, and session traffic cannot delay their links. Thread-safe.
 */
public final class ExecRelays {
    public static final int SESSIONS_MAX = 1_000;

    private final Tickets tickets;
    private final SharedSlots slots = new SharedSlots(new SharedLimit(SESSIONS_MAX, "exec sessions"));
    private final Vertx vertx;

    public ExecRelays(Vertx vertx) {
        this.vertx = vertx;
        tickets = new Tickets(vertx);
    }

    /**
     * Reserves a session and returns the client's ticket; empty at the limit.
     *
     * @param invite sends the agent its ticket, and returns false if the agent is not connected
     * @param authorized whether the client's credentials are still valid
     */
    public Optional<String> open(Caller caller, Predicate<String> invite, BooleanSupplier authorized) {
        return slots.acquire(caller)
                .map(release -> issue(
                        client -> {
                            var relay = new Relay(vertx, client, authorized, release);
                            if (relay.checkAuthorized()
                                    && !invite.test(issue(
                                            relay::connect, () -> relay.fail("Timed out waiting for the agent.")))) {
                                relay.fail("The agent is not connected.");
                            }
                        },
                        release));
    }

    /** Upgrades the request to a WebSocket. Returns false, without responding, if its ticket is not valid. */
    public boolean redeem(HttpServerRequest request) {
        return tickets.redeem(request);
    }

    /** Returns a ticket for one WebSocket connection. */
    String issue(Consumer<WebSocketBase> connected, Runnable expired) {
        return tickets.issue(
                request -> request.toWebSocket().onSuccess(connected::accept).onFailure(error -> expired.run()),
                expired);
    }
}
