package io.moorage.master.plugins.http;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Request;
import io.moorage.endpoints.BoundedBody;
import io.moorage.engine.notice.Notice;
import io.moorage.engine.notice.Subject;
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Gate;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.HoldGuard;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.wire.HiddenVariables;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Hands a request whose path a plugin claimed to that plugin, whole. */
record PluginRequests(
        MasterContext master,
        PluginHost plugins,
        PendingResponses responses,
        RecentChanges changes,
        ArchiveRequest.Store archives)
        implements Routes.ClaimedPaths {
    private static final String PRINCIPAL = "x-moor-principal";
    private static final Set<String> NOT_FOR_PLUGINS = Set.of("authorization", "cookie", PRINCIPAL);
    private static final Operation<?, ?> OPERATION = Operation.external(
                    Operation.ANY_METHOD, "/{path*}", Permission.PLUGIN)
            .returns();

    @Override
    public Optional<Routes.Route> find(RoutingContext context) {
        var uri = new QueryStringDecoder(context.request().uri());
        try {
            return plugins.answerer(uri.path())
                    .map(plugin -> new Routes.Route(OPERATION, admitted -> handle(admitted, uri, plugin)));
        } catch (IllegalArgumentException undecodable) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isUnclaimed(String path) {
        return plugins.isUnclaimed(path);
    }

    private void handle(RoutingContext context, QueryStringDecoder uri, PluginHost.Answerer plugin) {
        if (!authorize(context, new PluginId(plugin.name()))) {
            return;
        }
        boolean tokensInUse = !master.gate().mayChange(Caller.ANYBODY);
        if (tokensInUse) {
            PluginFrame.sandbox(context);
        }
        master.audit().oweIfChanging(context);
        if (!Gate.reads(context)
                && PluginDeclarations.of(master.loop().published().state().decided())
                        .isFrequent(uri.rawPath())) {
            AuditLog.omit(context);
        }
        if (!master.loop().published().leads()) {
            Answers.later(context, "This master is not the leader.");
        } else if (!HoldGuard.rejectsEdit(context, master.loop())) {
            ArchiveRequest.of(context.request())
                    .ifPresentOrElse(
                            archive -> upload(context, archive, plugin),
                            () -> BoundedBody.read(
                                    master.vertx(),
                                    context.request(),
                                    Request.BODY_BYTES_MAX,
                                    body -> ask(context, uri.path(), uri.parameters(), body, plugin)));
        }
    }

    private void upload(RoutingContext context, ArchiveRequest request, PluginHost.Answerer plugin) {
        archives.store(context, request.role(master.authority().requester(Caller.of(context))), bundle -> {
            context.request().headers().set("content-type", Answers.JSON).remove("content-length");
            ask(context, request.path(), request.query(), Buffer.buffer(request.body(bundle)), plugin);
        });
    }

    private boolean authorize(RoutingContext context, PluginId plugin) {
        var caller = Caller.of(context);
        boolean reads = Gate.reads(context);
        // The description counts too, because a new plugin accepts requests before its framework is stored.
        if (master.authority().mayUse(caller, plugin, reads)
                && plugins.listings().stream()
                        .filter(listed -> listed.id().equals(plugin))
                        .allMatch(listed -> master.authority()
                                .hasPrivilege(caller, listed.description().framework(), reads))) {
            return true;
        }
        if (master.authority().hasState()) {
            Answers.refuse(
                    context,
                    403,
                    "'%s' is not authorized to %s plugin '%s'. %s"
                            .formatted(
                                    caller.principal().orElse("anonymous"),
                                    reads ? "view the workloads of" : "make changes through",
                                    plugin.value(),
                                    reads ? caller.denialAdvice() : caller.writeDenialAdvice()));
        } else {
            Answers.later(context, "This master is not the leader and cannot authorize the request yet.");
        }
        return false;
    }

    private void ask(
            RoutingContext context,
            String path,
            Map<String, List<String>> query,
            Buffer body,
            PluginHost.Answerer answerer) {
        var request = context.request();
        if (body.toString().contains(HiddenVariables.PLACEHOLDER)) {
            Answers.refuse(
                    context,
                    400,
                    "Cannot accept the definition: it was read with a read-only token, and lacks the values of variables. Read it again with a token that may write.");
            return;
        }
        if (request.method().equals(HttpMethod.DELETE)) {
            context.addBodyEndHandler(done -> recordDeletion(context, path, answerer.name()));
        }
        var id = responses.await(context, answerer);
        var caller = master.authority().requester(Caller.of(context));
        var asked = new Request(
                request.method().name().toUpperCase(Locale.ROOT),
                path,
                query,
                headers(context),
                Blob.of(body.getBytes()),
                body.length() == 0 ? caller : master.authority().submitting(caller));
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
