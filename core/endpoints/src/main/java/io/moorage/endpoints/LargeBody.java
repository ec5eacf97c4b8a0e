package io.moorage.endpoints;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Objects;

/**
 * A body of any size, sent as fast as its reader takes it, but only so much at a time: a reader on the same host takes all of it at once, and
 * twenty of them with a large cluster's state would keep all others waiting.
 */
public final class LargeBody {
    private static final int PART_BYTES = 128 << 10;
    /** After so many parts whatever waits on the event loop has its turn, and other readers. */
    private static final int PARTS_IN_TURN = 2;

    private static final long PAUSE_MILLIS = 1;

    private static final BodyBudget OF_PROCESS =
            new BodyBudget(Runtime.getRuntime().maxMemory() / 8);

    private final HttpServerResponse response;
    private final Runnable release;
    private final Buffer body;
    private int sent;
    /** A part is being written, or others have their turn. */
    private boolean busy;

    private LargeBody(HttpServerResponse response, Buffer body, Runnable release) {
        this.response = response;
        this.release = release;
        this.body = body;
    }

    /**
     * Ends the response with the body, or with status 503 if large bodies that are still being sent take too much of the heap. Call
     * it on the event loop of the request.
     */
    public static void end(HttpServerRequest request, Buffer body) {
        end(request, body, OF_PROCESS);
    }

    static void end(HttpServerRequest request, Buffer body, BodyBudget budget) {
        var response = request.response();
        if (body.length() <= PART_BYTES) {
            response.end(body);
            return;
        }
        if (response.closed()) {
            return;
        }
        var release = budget.take(body, Objects.requireNonNullElse(request.getHeader("authorization"), ""));
        if (release.isEmpty()) {
            response.headers().remove("content-encoding").remove("etag");
            response.setStatusCode(503)
                    .putHeader("retry-after", "1")
                    .putHeader("content-type", "application/json")
                    .end(
                            "{\"message\":\"Cannot send the response: too many large responses are being sent. Retry in a moment.\"}\n");
            return;
        }
        response.putHeader("content-length", Integer.toString(body.length()));
        var parts = new LargeBody(response, body, release.get());
        response.drainHandler(drained -> parts.send());
        parts.send();
    }

    private void send() {
        if (busy || sent == body.length()) {
            return;
        }
        busy = true;
        int parts = 0;
        while (parts < PARTS_IN_TURN && sent < body.length() && !response.closed() && !response.writeQueueFull()) {
            int end = Math.min(body.length(), sent + PART_BYTES);
            boolean last = end == body.length();
            // A closed connection fails its waiting writes. The response's own handlers belong to the router.
            response.write(body.slice(sent, end)).onComplete(written -> {
                if (last || written.failed()) {
                    release.run();
                }
            });
            sent = end;
            parts++;
        }
        if (response.closed()) {
            release.run();
            return;
        }
        if (sent == body.length()) {
            response.end();
        } else if (parts == PARTS_IN_TURN) {
            // A timer, for tasks that are given to the loop at once are run before it looks at its sockets again.
            Vertx.currentContext().owner().setTimer(PAUSE_MILLIS, over -> goOn());
        } else {
            busy = false; // until it drains
        }
    }

    private void goOn() {
        busy = false;
        send();
    }
}
