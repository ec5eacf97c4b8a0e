package io.moorage.master.exec;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.WebSocketBase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The exec sessions of this master. A client connects with a single-use ticket; its agent then gets another and opens a
 * second connection. So agents need no reachable port, and session traffic cannot delay their links. Thread-safe.
 */
public final class ExecRelays {
    public static final int SESSIONS_MAX = 1_000;
    private static final Duration TICKET_LIFETIME = Duration.ofSeconds(30);

    private final Map<String, Ticket> tickets = new ConcurrentHashMap<>();
    private final Semaphore free = new Semaphore(SESSIONS_MAX);
    private final Vertx vertx;

    private record Ticket(Consumer<WebSocketBase> connected, Runnable expired) {}

    public ExecRelays(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Reserves a session and returns the client's ticket; empty at the limit.
     *
     * @param invite sends the agent its ticket, and returns false if the agent is not connected
     * @param authorized whether the client's credentials are still valid
     */
    public Optional<String> open(Predicate<String> invite, BooleanSupplier authorized) {
        if (!free.tryAcquire()) {
            return Optional.empty();
        }
        return Optional.of(issue(
                client -> {
                    var relay = new Relay(vertx, client, authorized, free::release);
                    if (relay.checkAuthorized()
                            && !invite.test(
                                    issue(relay::connect, () -> relay.fail("Timed out waiting for the agent.")))) {
                        relay.fail("The agent is not connected.");
                    }
                },
                free::release));
    }

    /** Upgrades the request to a WebSocket. Returns false, without responding, if its ticket is not valid. */
    public boolean redeem(HttpServerRequest request) {
        var ticket = tickets.remove(request.getParam("ticket", ""));
        if (ticket == null) {
            return false;
        }
        request.toWebSocket()
                .onSuccess(ticket.connected()::accept)
                .onFailure(error -> ticket.expired().run());
        return true;
    }

    private String issue(Consumer<WebSocketBase> connected, Runnable expired) {
        var secret = UUID.randomUUID().toString();
        tickets.put(secret, new Ticket(connected, expired));
        vertx.setTimer(TICKET_LIFETIME.toMillis(), timer -> {
            if (tickets.remove(secret) != null) {
                expired.run();
            }
        });
        return secret;
    }
}
