package io.moorage.cli.usage;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The lines with which other commands point to {@code moor usage oversized}. They cover the last hour, which is cheap. */
public final class OversizedHint {
    private OversizedHint() {}

    public static Optional<String> ofCluster(MasterClient master) {
        return rows(master, "&limit=1").isEmpty()
                ? Optional.empty()
                : Optional.of("some workloads use far less than they request; see 'moor usage oversized'.");
    }

    public static Optional<String> ofWorkload(MasterClient master, String id) {
        var rows = rows(master, "&workload=" + MasterClient.query(id));
        var resources = Stream.of("cpus", "mem")
                .filter(name -> rows.stream()
                        .anyMatch(row -> row.path("suggested").path(name).asDouble()
                                < row.path("requested").path(name).asDouble()))
                .map(name -> name.equals("cpus") ? "CPU" : "memory")
                .toList();
        return resources.isEmpty()
                ? Optional.empty()
                : Optional.of("It uses less %s than it requests. 'moor usage oversized --workload %s' suggests a size."
                        .formatted(String.join(" and ", resources), id));
    }

    /** The hint is optional, so a master that cannot or may not report usage causes no error. */
    private static List<JsonNode> rows(MasterClient master, String filter) {
        try {
            var response = master.get("/moorage/v1/usage/oversized?from=1h" + filter);
            return response.ok() ? Json.elements(response.json().path("items")) : List.of();
        } catch (FailedException unavailable) {
            return List.of();
        }
    }
}
