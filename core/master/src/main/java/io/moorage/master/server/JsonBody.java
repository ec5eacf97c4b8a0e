package io.moorage.master.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.endpoints.BoundedBody;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The small JSON objects that operators send. Anything else is answered with what is wrong; no body is an empty object. */
public final class JsonBody {
    private static final int BYTES_MAX = 16 * 1024;

    private JsonBody() {}

    /** Rejects a field that is not {@code known}, because it may be misspelled. */
    public static void read(Vertx vertx, RoutingContext context, Set<String> known, Consumer<JsonObject> reader) {
        read(vertx, context, BYTES_MAX, known, reader);
    }

    /** One that may be larger. */
    public static void read(
            Vertx vertx, RoutingContext context, int bytesMax, Set<String> known, Consumer<JsonObject> reader) {
        BoundedBody.read(vertx, context.request(), bytesMax, bytes -> {
            try {
                var body = parsed(bytes);
                var other = body.fieldNames().stream()
                        .filter(name -> !known.contains(name))
                        .findFirst();
                if (other.isPresent()) {
                    Answers.refuse(
                            context,
                            400,
                            "Unknown field '%s' in the request body. Valid fields: %s."
                                    .formatted(other.get(), String.join(", ", new TreeSet<>(known))));
                } else {
                    AuditLog.asked(context, body);
                    reader.accept(body);
                }
            } catch (DecodeException | ClassCastException e) {
                Answers.refuse(context, 400, "The request body must be a JSON object.");
            } catch (IllegalArgumentException refused) {
                Answers.refuse(context, 400, String.valueOf(refused.getMessage()));
            } catch (RuntimeException e) {
                context.fail(e);
            }
        });
    }

    public static JsonNode tree(JsonObject body) {
        return DatabindCodec.mapper().valueToTree(body);
    }

    private static JsonObject parsed(Buffer bytes) {
        return bytes.length() == 0 ? new JsonObject() : new JsonObject(bytes);
    }
}
