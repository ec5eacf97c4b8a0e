package io.moorage.master.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** How the native routes answer: JSON, and a sentence in {@code message} for everything that is not a success. */
public final class Answers {
    public static final String JSON = "application/json";

    public static final String UNKNOWN = " The request may or may not have taken effect; check before retrying.";

    private Answers() {}

    public static Buffer encode(JsonNode json) {
        return Buffer.buffer(json + "\n");
    }

    /** Sends encoded JSON, unless the client is gone. */
    public static void send(HttpServerResponse response, int status, Buffer body) {
        if (!response.ended() && !response.closed()) {
            response.setStatusCode(status).putHeader("content-type", JSON).end(body);
        }
    }

    public static void json(HttpServerResponse response, int status, JsonObject body) {
        send(response, status, Buffer.buffer(body.encode() + "\n"));
    }

    public static void json(RoutingContext context, int status, Record body) {
        json(context, status, RecordWriter.write(body));
    }

    /** Sends JSON, once the request is in the audit log. */
    public static void json(RoutingContext context, int status, JsonNode body) {
        AuditLog.before(context, status, () -> send(context.response(), status, encode(body)));
    }

    /** As {@link #json(HttpServerResponse, int, JsonObject)}, once the audit log has what was asked. */
    public static void json(RoutingContext context, int status, JsonObject body) {
        AuditLog.before(context, status, () -> json(context.response(), status, body));
    }

    public static void message(HttpServerResponse response, int status, String sentence) {
        json(response, status, new JsonObject().put("message", sentence));
    }

    /** What operators asked for is refused; the sentence stands in the audit log, too. */
    public static void refuse(RoutingContext context, int status, String sentence) {
        AuditLog.message(context, sentence);
        AuditLog.before(context, status, () -> message(context.response(), status, sentence));
    }

    /** 503: come again. */
    public static void later(HttpServerResponse response, String sentence) {
        if (!response.ended() && !response.closed() && !response.headWritten()) {
            response.putHeader("retry-after", "1");
            message(response, 503, sentence);
        }
    }

    /** As {@link #later(HttpServerResponse, String)}, once the audit log has what was asked. */
    public static void later(RoutingContext context, String sentence) {
        AuditLog.message(context, sentence);
        AuditLog.before(context, 503, () -> later(context.response(), sentence));
    }

    /** Responds with 503 to a change that may or may not take effect. */
    public static void unknown(HttpServerResponse response, String sentence) {
        later(response, sentence + UNKNOWN);
    }

    /** The same, once the request is in the audit log. */
    public static void unknown(RoutingContext context, String sentence) {
        later(context, sentence + UNKNOWN);
    }
}
