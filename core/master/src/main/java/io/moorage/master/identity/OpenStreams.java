package io.moorage.master.identity;

import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The streams that are being sent, each of which ends when a change of the rules takes away its caller's access. */
public final class OpenStreams {
    private static final String CONDITION = "identity.stream-condition";

    private final ActiveRules rules;
    private final Map<RoutingContext, ActiveRules.Version> checkedUnder = new ConcurrentHashMap<>();

    OpenStreams(ActiveRules rules) {
        this.rules = rules;
    }

    /** Keeps the request's stream open while the condition holds. Any other stream ends when its caller's ACLs change. */
    public static void keepWhile(RoutingContext context, BooleanSupplier authorized) {
        context.put(CONDITION, authorized);
    }

    /** Tracks the response if it turns out to be a stream. */
    void watch(RoutingContext context, ActiveRules.Version authenticatedUnder) {
        context.addHeadersEndHandler(nothing -> {
            if (context.response().isChunked()) {
                checkedUnder.put(context, authenticatedUnder);
            }
        });
    }

    void endUnless(Predicate<RoutingContext> authenticated) {
        var current = rules.current();
        checkedUnder.forEach((context, checked) -> {
            if (OpenAnswers.over(context.response())) {
                checkedUnder.remove(context);
            } else if (!authenticated.test(context)) {
                OpenAnswers.end(context);
            } else if (checked.stored().version() < current.stored().version()) {
                if (authorized(context, checked.acls(), current.acls())) {
                    checkedUnder.put(context, current);
                } else {
                    OpenAnswers.end(context);
                }
            }
        });
    }

    private static boolean authorized(RoutingContext context, Acls before, Acls now) {
        return context.get(CONDITION) instanceof BooleanSupplier condition
                ? condition.getAsBoolean()
                : before.sameFor(Caller.of(context).principal(), now);
    }
}
