package io.moorage.master.mesos.operator;

import io.moorage.endpoints.Refused;
import io.moorage.master.server.AuditLog;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.Collection;

/** How Mesos answers what is no success: a bare sentence. */
final class MesosAnswers {
    private static final String TEXT = "text/plain; charset=utf-8";

    private MesosAnswers() {}

    /** An empty body, once the audit log has what was asked. */
    static void done(RoutingContext context, int status) {
        AuditLog.before(context, status, () -> end(context, status, ""));
    }

    static void refuse(RoutingContext context, int status, String sentence) {
        AuditLog.message(context, sentence);
        AuditLog.before(context, status, () -> {
            if (!context.response().headWritten()) {
                context.response().putHeader("content-type", TEXT);
            }
            end(context, status, sentence);
        });
    }

    /** What is not theirs to ask for; Mesos does not say why. */
    static void forbidden(RoutingContext context) {
        refuse(context, 403, "403 Forbidden.");
    }

    /** 503: come again. */
    static void later(RoutingContext context, String sentence) {
        context.response().putHeader("retry-after", "1");
        refuse(context, 503, sentence);
    }

    static void refuse(RoutingContext context, Refused refused) {
        refuse(context, refused.status(), refused.sentence());
    }

    static void notThisMethod(RoutingContext context, Collection<HttpMethod> allowed) {
        refuse(context, Refused.method(context.request(), allowed));
    }

    private static void end(RoutingContext context, int status, String body) {
        var response = context.response();
        if (!response.ended() && !response.closed()) {
            response.setStatusCode(status).end(body);
        }
    }
}
