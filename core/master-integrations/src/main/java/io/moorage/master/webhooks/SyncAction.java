package io.moorage.master.webhooks;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.master.identity.Authority;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.http.PendingResponses;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Starts the action {@code sync} of a workload, as the principal {@code webhook}. */
public record SyncAction(PluginHost plugins, PendingResponses responses, Authority authority) {
    /** A workload as {@code KIND/ID}, and the role whose secret the sender knows. */
    record Target(String workload, Role role) {}

    /** Returns the plugin's response, which is 404 unless the workload has exactly the target's role. */
    CompletableFuture<Response> start(Target target) {
        return send(target, "GET", Map.of()).thenCompose(report -> {
            if (report.status() != 200) {
                return CompletableFuture.completedFuture(report);
            }
            // With 'force', a run that has not ended yet does not reject this one.
            return field(report, "role").equals(target.role().value())
                    ? send(target, "POST", Map.of("action", List.of("sync"), "force", List.of("true")))
                    : CompletableFuture.completedFuture(Answer.message(404, "The workload has another role."));
        });
    }

    static String field(Response response, String name) {
        return JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(JsonNode json)
                ? json.path(name).asText()
                : "";
    }

    private CompletableFuture<Response> send(Target target, String method, Map<String, List<String>> query) {
        var path = SchedulerDescription.WORKLOADS_PATH + "/" + target.workload();
        var caller = new Requester(
                Optional.of("webhook"),
                List.of(target.role()),
                authority.rules().current().launchPolicy(),
                UserAcl.ANY);
        return plugins.answerer(path)
                .map(plugin -> responses.ask(plugin, new Request(method, path, query, Map.of(), Blob.EMPTY, caller)))
                .orElseGet(() -> CompletableFuture.completedFuture(
                        Answer.message(plugins.isUnclaimed(path) ? 404 : 503, "The kind's plugin is not running.")));
    }
}
