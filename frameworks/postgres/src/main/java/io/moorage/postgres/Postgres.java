package io.moorage.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.operator.FieldInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The definition of a database. */
public record Postgres(
        @FieldInfo(value = "The number of members: 1, 3 or 5, each on its own host.", byDefault = "3", min = 1, max = 5)
        int instances,

        @FieldInfo(value = "The size of each member's volume.", byDefault = "10GiB", size = true, min = 512)
        String size,

        @FieldInfo(value = "The CPUs that each member reserves.", byDefault = "0.25", min = 0.01)
        double cpus,

        @FieldInfo(value = "The memory of each member.", byDefault = "1GiB", size = true, min = 256)
        String mem,

        @FieldInfo(value = "The major version, which cannot change. By default, the first member's newest.", min = 13)
        Optional<Integer> version,

        @FieldInfo("Settings of postgresql.conf, by name.") Map<String, JsonNode> parameters,

        @FieldInfo(
                "An image with PostgreSQL, Patroni and etcd, as in a service; 'build' builds one. Otherwise the agents need them.")
        Optional<JsonNode> image,

        @FieldInfo(
                value = "When a member that is unreachable or cannot catch up is rebuilt.",
                byDefault = "5m",
                min = 10)
        Duration lostAfter,

        @FieldInfo("Selects the agents, as in a service.") List<List<String>> constraints,

        @FieldInfo(value = "The base backups and the log in the cluster's store.", byDefault = "{}")
        Backups.Policy backups,

        @FieldInfo("Starts a new database from another's backups.")
        Optional<Backups.Restore> restore) {
    public Postgres {
        if (instances % 2 == 0) {
            throw new IllegalArgumentException(
                    "an even number of members survives no more failures than one fewer. Use 1, 3 or 5.");
        }
        parameters.forEach(Settings::check);
        image = image.filter(json -> !json.isNull());
    }
}
