package io.moorage.service.autoscale;

import io.moorage.api.Blob;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateWriter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The stored totals of services. Request counts are written once a minute, so a failover loses at most those. */
final class StoredStats {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Logger LOG = System.getLogger(StoredStats.class.getName());

    private final String prefix;
    private final Map<String, RequestStats> byKey = new HashMap<>();
    private final Set<AppId> unwritten = new TreeSet<>();
    private final StateWriter writer = new StateWriter();
    private Instant writtenAt = Instant.EPOCH;

    StoredStats(String prefix, Map<String, Blob> stored) {
        this.prefix = prefix;
        new StateReader(1, (key, why) -> LOG.log(Level.WARNING, "Skipping stored record ''{0}'': {1}.", key, why))
                .readJson(stored, (key, json) -> byKey.put(key, new RequestStats(Optional.of(json))));
    }

    RequestStats of(AppId id) {
        return byKey.computeIfAbsent(prefix + id, key -> new RequestStats(Optional.empty()));
    }

    void store(AppId id) {
        unwritten.remove(id);
        writer.put(prefix + id, of(id).stored().deepCopy());
    }

    void storeLater(AppId id) {
        unwritten.add(id);
    }

    void remove(AppId id) {
        unwritten.remove(id);
        if (byKey.remove(prefix + id) != null) {
            writer.delete(prefix + id);
        }
    }

    void flush(Turn turn) {
        if (!unwritten.isEmpty()
                && Duration.between(writtenAt, turn.now()).abs().compareTo(INTERVAL) >= 0) {
            writtenAt = turn.now();
            new TreeSet<>(unwritten).forEach(this::store);
        }
        writer.flush(turn);
    }
}
