package io.moorage.master.transfers;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Secrets that each admit one request within half a minute. Thread-safe. */
public final class Tickets {
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private final Map<String, Ticket> open = new ConcurrentHashMap<>();
    private final Vertx vertx;

    private record Ticket(Consumer<HttpServerRequest> handler, long timer) {}

    public Tickets(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Returns a ticket. Exactly one of the two callbacks runs, unless it is revoked. */
    public String issue(Consumer<HttpServerRequest> handler, Runnable expired) {
        var secret = UUID.randomUUID().toString();
        open.put(secret, new Ticket(handler, vertx.setTimer(LIFETIME.toMillis(), timer -> {
            if (open.remove(secret) != null) {
                expired.run();
            }
        })));
        return secret;
    }

    public void revoke(String secret) {
        take(secret);
    }

    /** Passes the request to the handler of its {@code ticket} parameter. Returns false, without responding, if that is not valid. */
    public boolean redeem(HttpServerRequest request) {
        var ticket = take(request.getParam("ticket", ""));
        ticket.ifPresent(valid -> valid.handler().accept(request));
        return ticket.isPresent();
    }

    private Optional<Ticket> take(String secret) {
        var ticket = Optional.ofNullable(open.remove(secret));
        ticket.ifPresent(valid -> vertx.cancelTimer(valid.timer()));
        return ticket;
    }
}
