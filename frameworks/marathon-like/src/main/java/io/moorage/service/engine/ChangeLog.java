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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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

    /** How long a group can return to a version that needs the uploads of a removed app. */
    static final Duration UPLOADS_KEPT = Duration.ofDays(7);

    /** A directory, an image or a Python environment. The master keeps a bundle while any record has its ID. */
    private static final Pattern UPLOAD =
            Pattern.compile("(bundle:|stored:|\"(workdir|upload|source|lock)\":\")sha256:[0-9a-f]{64}");

    private final NavigableMap<Instant, List<Entry>> byVersion = new TreeMap<>();
    private final StateWriter writer;
    private final Quarantine quarantine;
    private Instant newest = Instant.EPOCH;
    private Instant expiresAt = Instant.MAX;
    private int count;
    private long bytes;

    /** What an entry has of the replaced record. */
    enum Content {
        /** The change created the app or group. */
        NONE,
        RECORD,
        RECORD_WITH_UPLOADS,
        /** The record was deleted to free its uploads, so no group that contains the app can return to an earlier version. */
        EXPIRED;

        static Content of(JsonNode entry, Blob stored) {
            if (!entry.has("before")) {
                return entry.has("expired") ? EXPIRED : NONE;
            }
            var text = stored.toUtf8();
            return text.contains("sha256:") && UPLOAD.matcher(text).find() ? RECORD_WITH_UPLOADS : RECORD;
        }
    }

    /**
     * One replaced record, under its app ID or {@link GroupPath#prefix}.
     *
     * @param freesUploads whether the change removed the app, and its uploads expire. A removal by release 0.5 or earlier
     *     may have been made with the promise that the group can return, so it frees nothing.
     */
    record Entry(
            String path, Instant version, Optional<Role> role, Blob stored, Content content, boolean freesUploads) {
        private static final String FREES_UPLOADS = "freesUploads";

        static Entry of(
                String path, Instant version, Optional<Role> role, Optional<ObjectNode> before, boolean freesUploads) {
            return create(
                    path,
                    version,
                    role,
                    freesUploads,
                    json -> before.ifPresent(replaced -> json.set("before", replaced)));
        }

        private Entry expired() {
            return create(path, version, role, freesUploads, json -> json.put("expired", true));
        }

        private static Entry create(
                String path, Instant version, Optional<Role> role, boolean freesUploads, Consumer<ObjectNode> body) {
            var json = StoredJson.begin(StateCodec.VERSION).put("path", path);
            StoredJson.time(json, "version", version);
            role.ifPresent(owner -> json.put("role", owner.value()));
            if (freesUploads) {
                json.put(FREES_UPLOADS, true);
            }
            body.accept(json);
            var stored = Blob.utf8(JsonText.print(json));
            return new Entry(path, version, role, stored, Content.of(json, stored), freesUploads);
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

    /** Like {@link #before}, but also empty if the record cannot be read. */
    <T> Optional<T> readableBefore(Entry entry, Function<JsonNode, T> decoder) {
        return quarantine
                .decode(
                        entry.key(),
                        entry.stored,
                        json -> json.optional("before").map(decoder))
                .flatMap(record -> record);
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

    /** Makes {@link #expireUploads} look at the log again. */
    void appRemoved() {
        expiresAt = Instant.MIN;
    }

    /** Returns when {@link #expireUploads} has work next, or {@link Instant#MAX}. */
    Instant expiresAt() {
        return expiresAt;
    }

    /**
     * Deletes the records with uploads of apps that were removed {@link #UPLOADS_KEPT} ago, even if the ID is in use again.
     *
     * @param deploying whether the deployment of a version still runs, and so can be undone
     */
    void expireUploads(Instant now, Predicate<String> exists, Predicate<Instant> deploying) {
        if (now.isBefore(expiresAt)) {
            return;
        }
        expiresAt = Instant.MAX;
        var existedAfter = new HashMap<String, Boolean>();
        var removedAt = new HashMap<String, Instant>();
        for (var change : byVersion.descendingMap().values()) {
            change.replaceAll(entry -> {
                if (entry.ofGroup()) {
                    return entry;
                }
                if (!existedAfter.computeIfAbsent(entry.path, exists::test)) {
                    removedAt.compute(entry.path, (path, later) -> entry.freesUploads ? entry.version : null);
                }
                existedAfter.put(entry.path, entry.content != Content.NONE);
                var removal = removedAt.get(entry.path);
                if (removal == null || entry.content != Content.RECORD_WITH_UPLOADS) {
                    return entry;
                }
                var due = (deploying.test(removal) && !now.isBefore(removal.plus(UPLOADS_KEPT)) ? now : removal)
                        .plus(UPLOADS_KEPT);
                if (due.isAfter(now)) {
                    expiresAt = due.isBefore(expiresAt) ? due : expiresAt;
                    return entry;
                }
                var expired = entry.expired();
                writer.put(expired.key(), expired.stored);
                bytes += expired.stored.length() - entry.stored.length();
                return expired;
            });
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
                stored,
                Content.of(json, stored),
                json.path(Entry.FREES_UPLOADS).asBoolean()));
        expiresAt = Instant.MIN;
    }

    private void keep(Entry entry) {
        byVersion.computeIfAbsent(entry.version, absent -> new ArrayList<>(1)).add(entry);
        newest = entry.version.isAfter(newest) ? entry.version : newest;
        count++;
        bytes += entry.stored.length();
    }
}
