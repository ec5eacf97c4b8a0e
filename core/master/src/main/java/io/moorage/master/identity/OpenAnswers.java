package io.moorage.master.identity;

import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** What is being answered to bearers of tokens: a stream is to end with the token that opened it. */
final class OpenAnswers {
    private final Map<String, Set<RoutingContext>> byToken = new ConcurrentHashMap<>();

    void opened(String token, RoutingContext context) {
        byToken.compute(token, (id, open) -> {
            var all = open == null ? ConcurrentHashMap.<RoutingContext>newKeySet() : open;
            all.add(context);
            return all;
        });
    }

    /** Forgets what is over, too: a response has room for one listener, and that is its route's. */
    void endUnless(Predicate<String> valid) {
        for (var token : byToken.keySet()) {
            // Outside the map's lock: this takes a connection's lock, whose holder may be calling opened().
            var contexts = byToken.get(token);
            if (contexts != null) {
                contexts.removeIf(context -> over(context.response()));
            }
            byToken.computeIfPresent(token, (id, open) -> open.isEmpty() ? null : open);
            if (!valid.test(token)) {
                byToken.getOrDefault(token, Set.of()).stream()
                        .filter(context -> !awaitsResultOfChange(context))
                        .forEach(OpenAnswers::end);
            }
        }
    }

    /** Closing would not stop the change, which may be this token's revocation. The caller would only miss the result. */
    private static boolean awaitsResultOfChange(RoutingContext context) {
        return !Gate.reads(context)
                && context.request().isEnded()
                && !context.response().headWritten();
    }

    static boolean over(HttpServerResponse response) {
        return response.ended() || response.closed();
    }

    /** Closes the connection, unless the response is complete by then and the connection may carry another request. */
    static void end(RoutingContext context) {
        var connection = context.request().connection();
        context.vertx().runOnContext(nothing -> {
            if (!over(context.response())) {
                connection.close();
            }
        });
    }
}
