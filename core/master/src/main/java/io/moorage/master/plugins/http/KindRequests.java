package io.moorage.master.plugins.http;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.master.identity.Authority;
import io.moorage.master.plugins.PluginHost;
import io.moorage.workload.http.Answer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Passes a plugin's request to the plugin that serves a workload kind, with the current rights of the user for whom it acts. */
public record KindRequests(PluginHost plugins, Authority authority, PendingResponses responses) {
    /** Sends the request of a trusted plugin. */
    public CompletableFuture<Response> send(Request request) {
        var target = plugins.answerer(request.path());
        if (target.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("No plugin serves the kind."));
        }
        boolean admitted = request.headers().containsKey(IoCall.CallKind.ADMITTED_HEADER);
        return send(target.get(), request, admitted ? LaunchPolicy.NONE : currentPolicy());
    }

    CompletableFuture<Response> send(PluginHost.Answerer target, Request request) {
        return send(target, request, currentPolicy());
    }

    private LaunchPolicy currentPolicy() {
        return authority.rules().current().launchPolicy();
    }

    private CompletableFuture<Response> send(PluginHost.Answerer target, Request request, LaunchPolicy policy) {
        var given = request.caller();
        var name = target.name();
        if (!authority.mayActFor(given, new PluginId(name))) {
            return CompletableFuture.completedFuture(Answer.message(
                    403,
                    "'%s' is not authorized to make changes through plugin '%s'."
                            .formatted(given.principal().orElse("anonymous"), name)));
        }
        var caller = new Requester(given.principal(), given.roles(), policy, given.users());
        if (!request.headers().containsKey(IoCall.CallKind.ADMITTED_HEADER)) {
            caller = authority.submitting(caller);
        }
        return responses.ask(
                target,
                new Request(
                        request.method(), request.path(), request.query(), request.headers(), request.body(), caller));
    }
}
