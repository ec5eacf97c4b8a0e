package io.moorage.service.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.framework.state.Quarantine;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.engine.stored.StateKey;
import io.moorage.service.model.GroupPath;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.state.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The undo log of apps and groups. Each entry holds the record that a change replaced, so a group can be reconstructed as
 * of any logged version, while the cost of a change is independent of the size of its groups.
 */
final class ChangeLog {
    static final int ENTRIES_MAX = 2_000;
    static final long BYTES_MAX = 16L << 20;
    /** A larger change would not fit into its batch, so it clears the log instead. */
    static final long CHANGE_BYTES_MAX = 1_000_000;

    private final NavigableMap<Instant, List<Entry>> byVersion = new TreeMap<>();
    private final StateWriter writer;
    private final Quarantine quarantine;
    private Instant newest = Instant.EPOCH;
    private int count;
    private long bytes;

    /** One replaced record, under its app ID or {@link GroupPath#prefix}. */
    record Entry(String path, Instant version, Optional<Role> role, Blob stored) {
        static Entry of(String path, Instant version, Optional<Role> role, Optional<ObjectNode> before) {
            var json = StoredJson.begin(StateCodec.VERSION).put("path", path);
            StoredJson.time(json, "version", version);
            role.ifPresent(owner -> json.put("role", owner.value()));
            before.ifPresent(replaced -> json.set("before", replaced));
            return new Entry(path, version, role, Blob.utf8(JsonText.print(json)));
        }

        boolean ofGroup() {
            return path.endsWith("/");
        }

        private String key() {
            return StateKey.CHANGE.of(path + "@" + version.toEpochMilli());
        }
    }

    ChangeLog(StateWriter writer, Quarantine quarantine) {
        this.writer = writer;
        this.quarantine = quarantine;
    }

    Instant newest() {
        return newest;
    }

    List<Entry> at(Instant version) {
        return byVersion.getOrDefault(version, List.of());
    }

    /** Returns the entries of a group and its members, the oldest first. */
    Stream<Entry> within(GroupPath group) {
        var prefix = group.prefix();
        return byVersion.values().stream().flatMap(List::stream).filter(entry -> entry.path.startsWith(prefix));
    }

    /** Decodes the replaced record. Returns empty if the change created the app or group. */
    <T> Optional<T> before(Entry entry, Function<JsonNode, T> decoder) {
        // Treating an unreadable record as absent would make a rollback delete the app.
        return quarantine
                .decode(
                        entry.key(),
                        entry.stored,
                        json -> json.optional("before").map(decoder))
                .orElseThrow(() -> new IllegalStateException("Cannot read record '%s'.".formatted(entry.key())));
    }

    void append(List<Entry> change) {
        boolean fits = change.stream().mapToLong(entry -> entry.stored.length()).sum() <= CHANGE_BYTES_MAX;
        if (fits) {
            change.forEach(this::keep);
            change.forEach(entry -> writer.put(entry.key(), entry.stored));
        }
        while (count > (fits ? ENTRIES_MAX : 0) || bytes > BYTES_MAX) {
            deleteOldest();
        }
    }

    /** Deletes the oldest half of the log by size, but no change from {@code keptFrom} on. */
    void trim(Instant keptFrom) {
        long target = bytes / 2;
        while (bytes > target && byVersion.firstKey().isBefore(keptFrom)) {
            deleteOldest();
        }
    }

    private void deleteOldest() {
        for (var entry : byVersion.pollFirstEntry().getValue()) {
            writer.delete(entry.key());
            count--;
            bytes -= entry.stored.length();
        }
    }

    void restore(JsonNode json, Blob stored) {
        keep(new Entry(
                StoredJson.text(json, "path"),
                StoredJson.time(json, "version"),
                json.optional("role").map(role -> new Role(role.asText())),
                stored));
    }

    private void keep(Entry entry) {
        byVersion.computeIfAbsent(entry.version, absent -> new ArrayList<>(1)).add(entry);
        newest = entry.version.isAfter(newest) ? entry.version : newest;
        count++;
        bytes += entry.stored.length();
    }
}
