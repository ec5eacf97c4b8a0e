package io.moorage.master.plugins.http;

import io.moorage.api.PluginId;
import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.master.exec.TaskCommands;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.status.PluginListing;
import io.moorage.workload.http.Answer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Passes an operator's calls to the plugins that run its children. A plugin speaks only for its own kinds, and the receiver serves
 * only the workloads that these own, so the sender needs no trust.
 */
public record ChildRequests(KindRequests kinds, TaskCommands commands) implements PluginHost.ChildAccess {
    @Override
    public CompletableFuture<Response> call(PluginId sender, boolean trusted, IoCall.CallChild call) {
        return send(sender, trusted, call.ownerKind(), call.kind(), call.toRequest(trusted));
    }

    @Override
    public CompletableFuture<Response> run(PluginId sender, boolean trusted, IoCall.RunInChild call) {
        return send(sender, trusted, call.ownerKind(), call.kind(), call.toRequest())
                .thenCompose(response -> server(call.kind())
                        .flatMap(PluginListing::frameworkId)
                        .filter(any -> response.status() == 204)
                        .map(framework -> commands.run(new TaskKey(framework, call.task()), call))
                        .orElseGet(() -> response.status() < 300
                                ? answer(404, "The task does not run in a child of the operator.")
                                : CompletableFuture.completedFuture(response)));
    }

    private CompletableFuture<Response> send(
            PluginId sender, boolean trusted, String ownerKind, String kind, Request request) {
        if (server(ownerKind).filter(plugin -> plugin.id().equals(sender)).isEmpty()) {
            return answer(403, "Plugin '%s' does not serve the kind '%s'.".formatted(sender.value(), ownerKind));
        }
        var server = server(kind);
        var target = server.flatMap(plugin -> kinds.plugins().answerer(plugin.id()));
        if (target.isEmpty()) {
            return kinds.plugins().isUnclaimed(SchedulerDescription.WORKLOADS_PATH + "/" + kind)
                    ? answer(501, "No plugin serves the kind '%s'. Install one.".formatted(kind))
                    : answer(503, "The plugin of the kind '%s' is not running.".formatted(kind));
        }
        if (!trusted && Tenancy.privileged(server.orElseThrow().description().framework())) {
            return answer(
                    403,
                    "The kind '%s' gives control over the masters' hosts. Start the masters with --trust %s."
                            .formatted(kind, sender.value()));
        }
        return kinds.send(target.get(), request);
    }

    private Optional<PluginListing> server(String kind) {
        return kinds.plugins().listings().stream()
                .filter(plugin -> plugin.description().kinds().contains(kind))
                .findFirst();
    }

    private static CompletableFuture<Response> answer(int status, String message) {
        return CompletableFuture.completedFuture(Answer.message(status, message));
    }
}
