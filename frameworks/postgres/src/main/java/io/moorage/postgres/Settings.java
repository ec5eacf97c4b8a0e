package io.moorage.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.Units;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The settings of PostgreSQL and Patroni. */
final class Settings {
    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_.]{0,126}");
    private static final Pattern UNSAFE = Pattern.compile(
            "(fsync|full_page_writes|synchronous_standby_names|data_sync_retry|zero_damaged_pages|ignore_\\w+)=.*"
                    + "|synchronous_commit=(?!on$|true$|remote_apply$).*");
    private static final Pattern RESERVED = Pattern.compile(
            "(port|listen_addresses|cluster_name|data_directory|hot_standby|wal_log_hints|ssl|restore_command|include\\w*|\\w+_file"
                    + "|archive_(mode|command|library)|(unix_socket|primary|recovery_target)\\w*)=.*|wal_level=(?!replica$|logical$).*");

    /** Patroni takes these only from etcd, because all members must agree on them. */
    private static final List<String> SHARED = List.of(
            "max_connections",
            "max_locks_per_transaction",
            "max_prepared_transactions",
            "max_replication_slots",
            "max_wal_senders",
            "max_worker_processes",
            "track_commit_timestamp",
            "wal_keep_size",
            "wal_level");

    private Settings() {}

    static void check(String name, JsonNode value) {
        var setting = name + "=" + value.asText();
        var parameter = "the parameter '%.130s' ".formatted(name);
        if (!NAME.matcher(name).matches()
                || !value.isValueNode()
                || setting.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    parameter + "is invalid. Use a name in lower case, and one line as its value.");
        } else if (UNSAFE.matcher(setting).matches()) {
            throw new IllegalArgumentException(parameter + "could lose commits. Remove it.");
        } else if (RESERVED.matcher(setting).matches()) {
            throw new IllegalArgumentException(parameter + "is set by the operator. Remove it.");
        }
    }

    static ObjectNode parameters(Postgres postgres) {
        long sizeMib = Units.mib(postgres.size()).orElseThrow().longValue();
        var parameters = JsonText.object()
                .put("shared_buffers", Units.mib(postgres.mem()).orElseThrow().longValue() / 4 + "MB")
                .put("max_wal_size", Math.min(sizeMib / 8, 16_384) + "MB")
                .put("wal_keep_size", Math.min(sizeMib / 16, 16_384) + "MB")
                .put("max_slot_wal_keep_size", Math.min(sizeMib / 4, 1_048_576) + "MB")
                .put("archive_timeout", "60s")
                // Commits wait this long for a synchronous standby that has vanished.
                .put("wal_sender_timeout", "10s")
                .put("wal_receiver_timeout", "10s")
                // A new primary rejects a standby's first attempt, and commits wait for the second.
                .put("wal_retrieve_retry_interval", "1s");
        // Docker's /dev/shm is too small for parallel queries.
        postgres.image().ifPresent(any -> parameters.put("dynamic_shared_memory_type", "sysv"));
        new TreeMap<>(postgres.parameters()).forEach((name, value) -> parameters.put(name, value.asText()));
        return parameters;
    }

    /**
     * Returns Patroni's configuration in etcd. A synchronous standby has every commit, so no lag may keep it from being promoted.
     *
     * @param strict whether commits wait while there is no standby
     */
    static ObjectNode shared(Postgres postgres, boolean strict) {
        var config = JsonText.object()
                .put("ttl", 15)
                .put("loop_wait", 2)
                .put("retry_timeout", 5)
                .put("primary_start_timeout", 60)
                .put("maximum_lag_on_failover", Long.MAX_VALUE)
                .put("synchronous_mode", true)
                .put("synchronous_mode_strict", strict);
        config.putObject("postgresql").set("parameters", parameters(postgres).retain(SHARED));
        return config;
    }
}
