package io.moorage.master.server;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;

/**
 * Keeps the connection of a slow request from being closed as idle, by sending {@code 100 Continue}. A client must skip
 * any number of these (RFC 9110, section 15.2), and the final response keeps its status. Python's client would take
 * {@code 102 Processing} for the final response.
 */
public final class InterimResponses {
    /** Below the minute after which many load balancers close a connection. */
    public static final Duration INTERVAL = Duration.ofSeconds(45);

    private InterimResponses() {}

    /** Sends one at each interval until the work is complete. Call it on the request's event loop. */
    public static void sendDuring(Future<?> work, Vertx vertx, HttpServerRequest request, Duration interval) {
        long timer = vertx.setPeriodic(interval.toMillis(), tick -> send(request));
        work.onComplete(done -> vertx.cancelTimer(timer));
    }

    static void send(HttpServerRequest request) {
        var response = request.response();
        if (request.version() != HttpVersion.HTTP_1_0 && !response.closed() && !response.headWritten()) {
            response.writeContinue();
        }
    }
}
