package io.moorage.service.engine;

import io.moorage.api.Blob;
import io.moorage.framework.state.Quarantine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.engine.stored.StateKey;
import io.moorage.service.model.AppId;
import io.moorage.workload.state.StateWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** The stored versions of all apps. They stay encoded, sharing their bytes with the master, and are decoded on demand. */
final class AppVersions {
    /** The field of a stored version that names the principal who made it. */
    static final String AUTHOR = "author";

    private static final int RECENT_MAX = 128;

    private final SequencedMap<Blob, App> recent = new LinkedHashMap<>();
    private final Map<AppId, VersionList> records = new HashMap<>();
    private final Set<AppId> untrimmed = new LinkedHashSet<>();
    private final StateWriter writer;
    private final Quarantine quarantine;

    AppVersions(StateWriter writer, Quarantine quarantine) {
        this.writer = writer;
        this.quarantine = quarantine;
    }

    List<Instant> oldestFirst(AppId id) {
        return of(id).versions();
    }

    /** Decodes a version. Returns empty if it is unknown or unreadable. */
    Optional<App> read(AppId id, Instant version) {
        return of(id).get(version).flatMap(stored -> decode(id, version, stored));
    }

    /** An update reads the earlier version for each instance that it stops. */
    private Optional<App> decode(AppId id, Instant version, Blob stored) {
        var app = Optional.ofNullable(recent.remove(stored))
                .or(() -> quarantine.decode(StateKey.version(id, version), stored, StateCodec::readApp));
        app.ifPresent(decoded -> recent.put(stored, decoded));
        if (recent.size() > RECENT_MAX) {
            recent.pollFirstEntry();
        }
        return app;
    }

    Optional<String> author(AppId id, Instant version) {
        return of(id).get(version)
                .flatMap(stored -> quarantine.decode(
                        StateKey.version(id, version),
                        stored,
                        json -> json.path(AUTHOR).asText()))
                .filter(name -> !name.isEmpty());
    }

    /** Stores a version and deletes the oldest ones beyond the limit, except {@code pinned}. */
    void put(AppId id, Instant version, Blob stored, Optional<Instant> pinned) {
        restore(id, version, stored);
        writer.put(StateKey.version(id, version), stored);
        var known = of(id);
        while (known.size() > AppHistory.VERSIONS_MAX) {
            var all = known.versions();
            var oldest = all.get(pinned.equals(Optional.of(all.getFirst())) ? 1 : 0);
            known.remove(oldest);
            writer.delete(StateKey.version(id, oldest));
        }
    }

    /** Returns the apps that have had several versions for longest without a call of {@link #retain}. */
    List<AppId> takeUntrimmed(int max) {
        var taken = untrimmed.stream().limit(max).toList();
        taken.forEach(untrimmed::remove);
        return taken;
    }

    /** Deletes all other versions of the app. */
    void retain(AppId id, Set<Instant> needed) {
        for (var version : oldestFirst(id)) {
            if (!needed.contains(version)) {
                of(id).remove(version);
                writer.delete(StateKey.version(id, version));
            }
        }
        if (of(id).size() > 1) {
            untrimmed.add(id); // Fewer may be needed later.
        }
    }

    void remove(AppId id) {
        oldestFirst(id).forEach(version -> writer.delete(StateKey.version(id, version)));
        records.remove(id);
        untrimmed.remove(id);
    }

    void restore(AppId id, Instant version, Blob stored) {
        records.computeIfAbsent(id, absent -> new VersionList()).put(version, stored);
        if (of(id).size() > 1) {
            untrimmed.add(id);
        }
    }

    private VersionList of(AppId id) {
        return Objects.requireNonNullElseGet(records.get(id), VersionList::new);
    }
}
