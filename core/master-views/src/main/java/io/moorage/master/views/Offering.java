package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.TaskResources;
import io.moorage.protocol.api.ExplainApi;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks the master why a framework or a role is not offered more. */
record Offering(MasterClient master) {
    /** Frameworks of that id or name. */
    List<String> frameworks(String idOrName) {
        Answer state = master.get("/moorage/v1/state?partial=true&omitTasks=true")
                .orFail("Cannot read the cluster state.", "Run 'moor doctor' to diagnose the problem.");
        return Json.elements(state.json().path("frameworks")).stream()
                .filter(framework -> framework.path("id").asText().equals(idOrName)
                        || framework.path("name").asText().equals(idOrName))
                .map(framework -> framework.path("id").asText())
                .toList();
    }

    /**
     * What plugins know under that id.
     *
     * @param plugin only this one
     */
    List<WaitingWork> work(String id, Optional<String> plugin) {
        var known = master.get("/moorage/v1/plugins")
                .orFail("Cannot list the plugins.", "Run 'moor doctor' to diagnose the problem.")
                .json();
        return Json.elements(known.path("plugins")).stream()
                .map(listed -> listed.path("id").asText())
                .filter(name -> plugin.isEmpty() || plugin.get().equals(name))
                .flatMap(name -> {
                    Answer answer = master.get("/moorage/v1/explain/work" + MasterClient.path(name, id));
                    return answer.ok() && answer.json().has("waiting")
                            ? Stream.of(new WaitingWork(name, answer.json()))
                            : Stream.empty();
                })
                .toList();
    }

    /** Absent if no framework is in that role. */
    Optional<OfferExplanation> role(String role, Optional<String> agent) {
        return explain(ApiRequest.of(ExplainApi.EXPLAIN_ROLE, role), agent, Json.object());
    }

    /** In all of its roles; absent if there is no such framework. */
    Optional<OfferExplanation> framework(String id, Optional<String> agent) {
        return explain(ApiRequest.of(ExplainApi.EXPLAIN_FRAMEWORK, id), agent, Json.object());
    }

    /** What the master says of one task of it; absent if it does not know the framework yet. */
    Optional<OfferExplanation> work(WaitingWork work, Optional<String> agent) {
        return work.frameworkId()
                .map(id -> ApiRequest.of(ExplainApi.EXPLAIN_FRAMEWORK, id).query("role", work.role()))
                .map(request ->
                        work.json().path("revocable").asBoolean() ? request.query("revocable", "true") : request)
                .flatMap(request -> explain(request, agent, work.wants()));
    }

    private Optional<OfferExplanation> explain(
            ApiRequest<?, ExplainApi.OfferExplanation> subject, Optional<String> agent, JsonNode wants) {
        var request = TaskResources.ofAmounts(wants).addTo(subject.query("agent", agent));
        var answer = master.send(request);
        return answer.ok() && answer.json().has("claimants")
                ? Optional.of(new OfferExplanation(request.read(answer), answer.json()))
                : Optional.empty();
    }
}
