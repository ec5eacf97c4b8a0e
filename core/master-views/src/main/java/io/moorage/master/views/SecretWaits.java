package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.util.List;
import java.util.function.Predicate;

/** The messages of tasks that are placed, but wait for secrets. */
record SecretWaits(MasterClient master) {
    List<String> of(WaitingWork work) {
        var names = Json.elements(work.json().path("secrets"));
        return names.isEmpty()
                ? List.of()
                : messages(wait -> names.contains(wait.path("name"))
                        && wait.path("role").asText().equals(work.role())
                        && wait.path("frameworkId")
                                .asText()
                                .equals(work.frameworkId().orElse("")));
    }

    List<String> ofFramework(String id) {
        return messages(wait -> wait.path("frameworkId").asText().equals(id));
    }

    List<String> ofRole(String role) {
        return messages(wait -> wait.path("role").asText().equals(role));
    }

    /** Returns nothing if the caller may not list secrets. */
    private List<String> messages(Predicate<JsonNode> relevant) {
        var response = master.get("/moorage/v1/secrets");
        return response.ok()
                ? Json.elements(response.json().path("waiting")).stream()
                        .filter(relevant)
                        .map(wait -> wait.path("message").asText())
                        .distinct()
                        .sorted()
                        .toList()
                : List.of();
    }
}
