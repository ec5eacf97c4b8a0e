package io.moorage.benchmarks.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.util.Optional;

/** The apps that benchmarks make: small, one beside the other, without a back-off. */
public record Apps(MasterClient master) {
    /** What the ids of its tasks begin with. */
    public static String name(int number) {
        return "bench_" + number;
    }

    public static String path(int number) {
        return "/bench/" + number;
    }

    public static ObjectNode process(int number, String command) {
        var app = Json.object()
                .put("id", path(number))
                .put("cmd", command)
                .put("cpus", 0.001)
                .put("mem", 1)
                .put("backoffSeconds", 0);
        // Unless it says that it wants none, an app takes one of the thousand ports of this host.
        app.putArray("portDefinitions");
        return app;
    }

    public void create(ObjectNode app) {
        master.post("/v2/apps", Optional.of(app))
                .orFail("Cannot create a benchmark app.", "Run the benchmark with a smaller load.");
    }

    public void delete(int number) {
        master.delete("/v2/apps" + path(number)).orFail("Cannot delete a benchmark app.", "Run the benchmark again.");
    }
}
