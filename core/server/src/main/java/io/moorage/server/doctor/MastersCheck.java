package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Consumer;

/** Reports masters that do not respond, and a cluster of two. */
record MastersCheck(Consumer<String> good, Consumer<String> warning, Consumer<String> bad) {
    void run(List<JsonNode> masters) {
        var silent = masters.stream()
                .filter(master -> master.path("state").asText().equals("SILENT"))
                .map(master -> master.path("address").asText())
                .toList();
        if (!silent.isEmpty()) {
            bad.accept(
                    "%d of %d not responding to the leader: %s. The cluster needs a majority to make changes. If a host will not return, run 'moor masters remove'."
                            .formatted(silent.size(), masters.size(), String.join(", ", silent)));
        } else if (masters.size() > 1) {
            good.accept("all %d responding.".formatted(masters.size()));
        }
        if (masters.size() == 2) {
            warning.accept("the loss of either of the two stops the cluster. Add a third; 'moor setup' prints how.");
        }
    }
}
