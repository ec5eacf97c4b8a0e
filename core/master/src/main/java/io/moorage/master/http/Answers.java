package io.moorage.master.http;

import io.moorage.master.identity.Visible;
import io.moorage.master.loop.Published;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;

/** How the native routes answer: JSON, and a sentence in {@code message} for everything that is not a success. */
final class Answers {
    static final String JSON = "application/json";

    static final String UNKNOWN = " The request may or may not have taken effect; check before retrying.";

    private Answers() {}

    static void json(HttpServerResponse response, int status, JsonObject body) {
        if (!response.ended() && !response.closed()) {
            response.setStatusCode(status).putHeader("content-type", JSON).end(body.encode() + "\n");
        }
    }

    /** As {@link #json(HttpServerResponse, int, JsonObject)}, once the audit log has what was asked. */
    static void json(RoutingContext context, int status, JsonObject body) {
        AuditLog.before(context, status, () -> json(context.response(), status, body));
    }

    static void message(HttpServerResponse response, int status, String sentence) {
        json(response, status, new JsonObject().put("message", sentence));
    }

    /** What operators asked for is refused; the sentence stands in the audit log, too. */
    static void refuse(RoutingContext context, int status, String sentence) {
        AuditLog.message(context, sentence);
        AuditLog.before(context, status, () -> message(context.response(), status, sentence));
    }

    /** 503: come again. */
    static void later(HttpServerResponse response, String sentence) {
        if (!response.ended() && !response.closed() && !response.headWritten()) {
            response.putHeader("retry-after", "1");
            message(response, 503, sentence);
        }
    }

    /** As {@link #later(HttpServerResponse, String)}, once the audit log has what was asked. */
    static void later(RoutingContext context, String sentence) {
        AuditLog.message(context, sentence);
        AuditLog.before(context, 503, () -> later(context.response(), sentence));
    }

    /** 503: nobody knows whether it will take effect. */
    static void unknown(HttpServerResponse response, String sentence) {
        later(response, sentence + UNKNOWN);
    }

    /** As {@link #unknown(HttpServerResponse, String)}, once the audit log has what was asked. */
    static void unknown(RoutingContext context, String sentence) {
        later(context, sentence + UNKNOWN);
    }

    /** Responds with a document that is built, off the event loop, from the state that the caller may see. */
    static void rendered(RoutingContext context, Visible visible, Function<Published, JsonObject> document) {
        var published = visible.unfiltered(context);
        if (!published.leads()) {
            later(context, "This master is not the leader.");
            return;
        }
        var sight = visible.sight(context);
        context.vertx()
                .executeBlocking(() -> document.apply(published.seenBy(sight)).toBuffer())
                .onSuccess(body -> context.response()
                        .putHeader("content-type", "application/json")
                        .end(body))
                .onFailure(context::fail);
    }
}
