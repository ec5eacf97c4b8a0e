package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.Turn;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** A kind that makes its changes through the scheduler's own HTTP API, so that both validate and authorize alike. */
@Internal
public abstract class ForwardingKind implements WorkloadKind {
    private final BiFunction<Turn, Request, Response> api;

    protected ForwardingKind(BiFunction<Turn, Request, Response> api) {
        this.api = api;
    }

    /** Serves the kind's routes, and passes all other requests to the scheduler's own API. */
    public final Response handle(Turn turn, Request request) {
        return KindRoutes.kindOf(request).isPresent()
                ? KindRoutes.answer(this, turn, request)
                : api.apply(turn, request);
    }

    /** Returns every field but {@code kind}, and leaves unknown fields to the scheduler's own API. */
    protected static ObjectNode fields(Cursor definition) {
        var fields = JsonText.object();
        definition.node().fieldNames().forEachRemaining(name -> fields.set(name, definition.get(name)));
        return fields.without("kind");
    }

    /** Calls the scheduler's own API for the same caller, and passes on any rejection. */
    protected final void forward(Change change, String method, String path, Map<String, Boolean> flags, JsonNode body) {
        var query = new HashMap<String, List<String>>();
        flags.forEach((name, value) -> query.put(name, List.of(value.toString())));
        var original = change.call().request();
        var response = api.apply(
                change.turn(),
                new Request(
                        method, path, query, original.headers(), Blob.utf8(JsonText.print(body)), original.caller()));
        if (response.status() >= 400) {
            throw new RejectedException(response);
        }
    }

    protected final void forwardDelete(Change change, String path) {
        forward(change, "DELETE", path, Map.of(), JsonText.object());
    }
}
