package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.ListApi;
import java.util.ArrayList;
import java.util.List;

/** The ready instances of apps and pods at one time, to find those that a drain has left short. */
record ServiceCapacity(List<JsonNode> rows) {
    private static final int LISTED_MAX = 10;

    /** Reads the 500 services in the worst condition. It is empty if the master cannot list them, which must not stop a drain. */
    static ServiceCapacity read(MasterClient master) {
        var answer = master.get(ListApi.PAGE_WORKLOADS.url() + "?kind=service,pod&sort=status&limit=500");
        return new ServiceCapacity(answer.ok() ? Json.elements(answer.json().path("items")) : List.of());
    }

    /** Returns a warning for each service that lacks instances, unless it had no more before. */
    List<String> lossesSince(ServiceCapacity before) {
        var losses = rows.stream()
                .filter(row -> ready(row) < row.path("desired").asInt())
                .filter(row -> before.rows.stream()
                        .noneMatch(old -> old.path("id").equals(row.path("id")) && ready(old) <= ready(row)))
                .toList();
        var warnings = new ArrayList<String>();
        losses.stream()
                .limit(LISTED_MAX)
                .forEach(
                        row -> warnings.add("'%1$s' is left with %2$d of %3$d instances ready. See 'moor explain %1$s'."
                                .formatted(
                                        row.path("id").asText(),
                                        ready(row),
                                        row.path("desired").asInt())));
        if (losses.size() > LISTED_MAX) {
            warnings.add("%d more services lack instances. See 'moor ps'.".formatted(losses.size() - LISTED_MAX));
        }
        return warnings;
    }

    private static int ready(JsonNode row) {
        return row.path("ready").asInt();
    }
}
