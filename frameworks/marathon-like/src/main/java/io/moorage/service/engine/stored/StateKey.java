package io.moorage.service.engine.stored;

import io.moorage.api.TaskId;
import io.moorage.framework.state.RecordKey;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import io.moorage.workload.volume.PersistentVolumes;
import java.time.Instant;

/** The keys of stored records. An app ID has no colon and no at sign, so they are never ambiguous. */
public final class StateKey {
    public static final RecordKey<AppId> APP = new RecordKey<>("app:", AppId::value);
    public static final RecordKey<String> CHANGE = RecordKey.ofText("change:");
    public static final RecordKey<String> DEPLOYMENT = RecordKey.ofText("deployment:");
    public static final RecordKey<GroupPath> GROUP = new RecordKey<>("group:", GroupPath::toString);
    public static final RecordKey<AppId> HISTORY = new RecordKey<>("history:", AppId::value);
    public static final RecordKey<TaskId> INSTANCE = new RecordKey<>("instance:", TaskId::value);
    public static final RecordKey<String> REBALANCE = RecordKey.ofText("rebalance.");
    public static final RecordKey<String> VERSION = RecordKey.ofText("version:");
    public static final RecordKey<String> VOLUME = RecordKey.ofText(PersistentVolumes.TABLE);

    private StateKey() {}

    public static String version(AppId id, Instant version) {
        return VERSION.of(id.value() + "@" + version.toEpochMilli());
    }
}
