package io.moorage.service.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.service.model.AppId;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.volume.PersistentVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads what was put. A record that cannot be read is reported and never touched again. */
public final class StateLoader {
    /** The stored times that delays depend on. */
    public static final List<StoredTime> TIMES = List.of(
            StoredTime.past(StateKey.INSTANCE, "/stagedAt"),
            StoredTime.past(StateKey.INSTANCE, "/startedAt"),
            StoredTime.past(StateKey.INSTANCE, "/workingSince"),
            StoredTime.past(StateKey.INSTANCE, "/unreachableSince"),
            new StoredTime(
                    StateKey.INSTANCE,
                    "/killAt",
                    json -> Duration.ofSeconds(json.path("shutdownDelaySeconds").asInt(0))),
            new StoredTime(
                    StateKey.HISTORY,
                    "/delay/notBefore",
                    json -> Duration.ofMillis(json.at("/delay/millis").asLong(0))));

    private StateLoader() {}

    public static ServiceState load(Map<String, Blob> stored) {
        var volumes = new HashMap<>(stored);
        volumes.keySet().removeIf(key -> !key.startsWith(PersistentVolumes.TABLE));
        var state = new ServiceState(new StateStore(volumes));
        var reader = new StateReader(StateCodec.VERSION, state::quarantine);
        reader.read(stored, (key, value) -> {
            if (volumes.containsKey(key)) {
                return;
            }
            if (key.startsWith(StateKey.VERSION)) {
                restoreVersion(state, key, value);
            } else if (key.startsWith(StateKey.CHANGE)) {
                reader.readJson(
                        Map.of(key, value), (same, json) -> state.changes().restore(json, value));
            } else {
                reader.readJson(Map.of(key, value), (same, json) -> restore(state, key, json));
            }
        });
        return state;
    }

    private static void restoreVersion(ServiceState state, String key, Blob value) {
        int at = key.lastIndexOf('@');
        var id = new AppId(key.substring(StateKey.VERSION.length(), at));
        state.restore(id, Instant.ofEpochMilli(Long.parseLong(key.substring(at + 1))), value);
    }

    private static void restore(ServiceState state, String key, JsonNode json) {
        if (key.startsWith(StateKey.APP)) {
            state.restore(StateCodec.readApp(json));
        } else if (key.startsWith(StateKey.INSTANCE)) {
            state.restore(StateCodec.readInstance(json));
        } else if (key.startsWith(StateKey.DEPLOYMENT)) {
            state.restore(StateCodec.readDeployment(json));
        } else if (key.startsWith(StateKey.GROUP)) {
            state.restore(StateCodec.readGroup(json));
        } else if (key.startsWith(StateKey.HISTORY)) {
            state.restore(new AppId(key.substring(StateKey.HISTORY.length())), StateCodec.readHistory(json));
        } else {
            throw new IllegalArgumentException("unknown record key");
        }
    }
}
