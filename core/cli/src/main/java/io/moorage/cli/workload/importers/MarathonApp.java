package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.MasterClient;
import java.util.Optional;

/** An app as Marathon's API shows it. */
record MarathonApp(JsonNode json) {
    static Optional<MarathonApp> find(MasterClient master, String id) {
        return Optional.of(master.get(path(id) + "?embed=moorage.explain"))
                .filter(answer -> !answer.notFound())
                .map(answer -> answer.orFail("Cannot read app '%s'.".formatted(id), "List the apps with 'moor ps'."))
                .map(answer -> new MarathonApp(answer.json().path("app")));
    }

    static String path(String id) {
        return MasterClient.path("/v2/apps", id);
    }

    int instances() {
        return json.path("tasksDesired").asInt(json.path("instances").asInt(1));
    }

    /** Returns the app's step in its open deployment, or 0. */
    int step() {
        return json.at("/moorage.explain/deployment/step").asInt();
    }
}
