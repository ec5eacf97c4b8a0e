package io.moorage.service.engine;

import io.moorage.api.Blob;
import io.moorage.framework.state.RecordKey;
import io.moorage.framework.state.RecordLoader;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.engine.stored.StateKey;
import io.moorage.service.model.AppId;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.state.StateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/** Loads the service framework's state. A record that cannot be read is quarantined. */
public final class StateLoader {
    /** The stored times that delays depend on. */
    public static final List<StoredTime> TIMES = List.of(
            StateKey.INSTANCE.past("/stagedAt"),
            StateKey.INSTANCE.past("/startedAt"),
            StateKey.INSTANCE.past("/workingSince"),
            StateKey.INSTANCE.past("/unreachableSince"),
            new StoredTime(
                    StateKey.INSTANCE.prefix(),
                    "/killAt",
                    json -> Duration.ofSeconds(json.path("shutdownDelaySeconds").asInt(0))),
            new StoredTime(
                    StateKey.HISTORY.prefix(),
                    "/delay/notBefore",
                    json -> Duration.ofMillis(json.at("/delay/millis").asLong(0))));

    private StateLoader() {}

    public static ServiceState load(SortedMap<String, Blob> stored) {
        var state = new ServiceState(
                new StateStore(StateKey.VOLUME.select(stored)), new StateStore(StateKey.REBALANCE.select(stored)));
        new RecordLoader(stored, state.quarantine())
                .json(StateKey.APP, (id, json) -> state.restore(StateCodec.readApp(json)))
                .json(
                        StateKey.CHANGE,
                        (id, json) -> state.changes()
                                .restore(json, Objects.requireNonNull(stored.get(StateKey.CHANGE.of(id)))))
                .json(StateKey.DEPLOYMENT, (id, json) -> state.restore(StateCodec.readDeployment(json)))
                .json(StateKey.GROUP, (id, json) -> state.restore(StateCodec.readGroup(json)))
                .json(StateKey.HISTORY, (id, json) -> state.restore(new AppId(id), StateCodec.readHistory(json)))
                .json(StateKey.INSTANCE, (id, json) -> state.restore(StateCodec.readInstance(json)))
                .bytes(StateKey.VERSION, (id, value) -> restoreVersion(state, id, value))
                .skip(StateKey.VOLUME)
                .skip(StateKey.REBALANCE)
                .skip(RecordKey.ofText(Notifier.KEY_PREFIX))
                .skip(RecordKey.ofText(WorkloadHistory.KEY_PREFIX))
                .quarantineOthers();
        return state;
    }

    private static void restoreVersion(ServiceState state, String id, Blob value) {
        int at = id.lastIndexOf('@');
        var app = new AppId(id.substring(0, at));
        state.appVersions().restore(app, Instant.ofEpochMilli(Long.parseLong(id.substring(at + 1))), value);
    }
}
