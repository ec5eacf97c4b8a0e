package io.moorage.master.http;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Request;
import io.moorage.endpoints.BoundedBody;
import io.moorage.engine.notice.Notice;
import io.moorage.engine.notice.Subject;
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.PluginHost;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Hands a request whose path a plugin claimed to that plugin, whole. */
final class PluginRoutes {
    private static final String PRINCIPAL = "x-moor-principal";
    private static final Set<String> NOT_FOR_PLUGINS = Set.of("authorization", "cookie", PRINCIPAL);

    private final Vertx vertx;
    private final MasterLoop loop;
    private final PluginHost plugins;
    private final PendingResponses responses;
    private final AuditLog audit;
    private final RecentChanges changes;
    private final Authority authority;
    private final boolean tokensInUse;

    PluginRoutes(
            Vertx vertx,
            MasterLoop loop,
            PluginHost plugins,
            PendingResponses responses,
            AuditLog audit,
            RecentChanges changes,
            Authority authority,
            boolean tokensInUse) {
        this.authority = authority;
        this.tokensInUse = tokensInUse;
        this.vertx = vertx;
        this.loop = loop;
        this.plugins = plugins;
        this.responses = responses;
        this.audit = audit;
        this.changes = changes;
    }

    void handle(RoutingContext context) {
        var request = context.request();
        String path;
        Map<String, List<String>> query;
        try {
            var decoder = new QueryStringDecoder(request.uri());
            path = decoder.path();
            query = decoder.parameters();
        } catch (IllegalArgumentException e) {
            Answers.message(request.response(), 400, "Cannot decode the request URL.");
            return;
        }
        var answerer = plugins.answerer(path);
        if (answerer.isEmpty()) {
            context.next();
            return;
        }
        if (tokensInUse) {
            PluginFrame.sandbox(context);
        }
        audit.oweIfChanging(context);
        if (!loop.published().leads()) {
            Answers.later(request.response(), "This master is not the leader.");
            return;
        }
        if (HoldGuard.rejectsEdit(context, loop)) {
            return;
        }
        BoundedBody.read(
                vertx, request, Request.BODY_BYTES_MAX, body -> ask(context, path, query, body, answerer.get()));
    }

    private void ask(
            RoutingContext context,
            String path,
            Map<String, List<String>> query,
            Buffer body,
            PluginHost.Answerer answerer) {
        var request = context.request();
        if (request.method().equals(HttpMethod.DELETE)) {
            context.addBodyEndHandler(done -> recordDeletion(context, path, answerer.name()));
        }
        var id = responses.await(context, answerer);
        var asked = new Request(
                request.method().name().toUpperCase(Locale.ROOT),
                path,
                query,
                headers(context),
                Blob.of(body.getBytes()),
                authority.requester(Caller.of(context)));
        if (!answerer.request(id, asked)) {
            responses.refused(id);
        }
    }

    /** Plugins report the changes of their workloads, but cannot do so for one that no longer exists. */
    private void recordDeletion(RoutingContext context, String path, String plugin) {
        if (context.response().getStatusCode() < 300) {
            var caller =
                    Caller.of(context).principal().map(name -> "'" + name + "'").orElse("A client");
            changes.add(
                    Instant.now(),
                    new Notice(
                            new Subject(Subject.Type.PLUGIN, plugin),
                            false,
                            "%s deleted %.300s.".formatted(caller, path)));
        }
    }

    /** Without what a caller proved itself by, and with who that is. */
    private static Map<String, String> headers(RoutingContext context) {
        var headers = new HashMap<String, String>();
        context.request().headers().forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        headers.keySet().removeAll(NOT_FOR_PLUGINS);
        headers.put(
                Request.CLIENT_ADDRESS_HEADER, context.request().remoteAddress().hostAddress());
        Caller.of(context).principal().ifPresent(principal -> headers.put(PRINCIPAL, principal));
        return headers;
    }
}
