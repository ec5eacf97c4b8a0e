package io.moorage.master.http;

import io.moorage.master.loop.MasterLoop;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.regex.Pattern;

/** The native reads that need only the published state, so that a standby can answer them. */
final class NativeReads {

    private static final Pattern TASKS =
            Pattern.compile("/moorage/v1/(state|agents(/[^/]+)?|quota(/.*)?|maintenance/status)/?");
    private static final Pattern DECISIONS =
            Pattern.compile("/moorage/v1/(events|weights|priorities|maintenance/schedule)/?");

    private NativeReads() {}

    /** Returns what the request reads; empty if it is not such a read. */
    static Optional<ReadBarrier.Content> of(RoutingContext context) {
        if (!context.request().method().equals(HttpMethod.GET)) {
            return Optional.empty();
        }
        var path = context.normalizedPath();
        if (TASKS.matcher(path).matches()) {
            return Optional.of(ReadBarrier.Content.TASKS);
        }
        return DECISIONS.matcher(path).matches() ? Optional.of(ReadBarrier.Content.DECISIONS) : Optional.empty();
    }

    /** Returns a handler that puts these reads behind the barrier. */
    static Handler<RoutingContext> guard(MasterLoop loop) {
        var barrier = new ReadBarrier(loop, Answers::later);
        return context ->
                of(context).ifPresentOrElse(content -> barrier.pass(context, content, context::next), context::next);
    }
}
