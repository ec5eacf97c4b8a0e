package io.moorage.cli.explain.causes;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.TaskResources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks the master why a framework or a role is not offered more. */
public record Offering(MasterClient master) {
    private static final String ROOT = "/moorage/v1/explain";

    /** Frameworks of that id or name. */
    public List<String> frameworks(String idOrName) {
        Answer state = master.get("/moorage/v1/state?partial=true")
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
    public List<WaitingWork> work(String id, Optional<String> plugin) {
        var known = master.get("/moorage/v1/plugins")
                .orFail("Cannot list the plugins.", "Run 'moor doctor' to diagnose the problem.")
                .json();
        return Json.elements(known.path("plugins")).stream()
                .map(listed -> listed.path("id").asText())
                .filter(name -> plugin.isEmpty() || plugin.get().equals(name))
                .flatMap(name -> {
                    Answer answer = master.get(ROOT + MasterClient.path("work", name, id));
                    return answer.ok() && answer.json().has("waiting")
                            ? Stream.of(new WaitingWork(name, answer.json()))
                            : Stream.empty();
                })
                .toList();
    }

    /** Absent if no framework is in that role. */
    public Optional<OfferExplanation> role(String role, Optional<String> agent) {
        Answer answer = master.get(ROOT + MasterClient.path("roles", role) + query(agent, Json.object()));
        return found(answer);
    }

    /** In all of its roles; absent if there is no such framework. */
    public Optional<OfferExplanation> framework(String id, Optional<String> agent) {
        return found(master.get(ROOT + MasterClient.path("frameworks", id) + query(agent, Json.object())));
    }

    /** What the master says of one task of it; absent if it does not know the framework yet. */
    public Optional<OfferExplanation> work(WaitingWork work, Optional<String> agent) {
        return work.frameworkId()
                .flatMap(id -> found(master.get(ROOT
                        + MasterClient.path("frameworks", id)
                        + "?role="
                        + MasterClient.query(work.role())
                        + query(agent, work.wants()).replaceFirst("^\\?", "&"))));
    }

    private static Optional<OfferExplanation> found(Answer answer) {
        return answer.ok() && answer.json().has("claimants")
                ? Optional.of(new OfferExplanation(answer.json()))
                : Optional.empty();
    }

    private static String query(Optional<String> agent, JsonNode wanted) {
        var query = new StringBuilder();
        agent.ifPresent(id -> query.append("&agent=").append(MasterClient.query(id)));
        wanted.forEachEntry((name, amount) -> {
            if (amount.asDouble() > 0) {
                query.append(TaskResources.BUILT_IN.contains(name) ? "&" : "&resource.")
                        .append(MasterClient.query(name))
                        .append('=')
                        .append(amount.asDouble());
            }
        });
        return query.isEmpty() ? "" : "?" + query.substring(1);
    }
}
