package io.moorage.service.engine;

import io.moorage.api.TaskId;
import io.moorage.service.model.AppId;
import java.time.Instant;

/** The keys of stored records. An app id has no colon and no at sign, so they are never ambiguous. */
final class StateKey {
    static final String APP = "app:";
    static final String VERSION = "version:";
    static final String INSTANCE = "instance:";
    static final String DEPLOYMENT = "deployment:";
    static final String HISTORY = "history:";
    static final String GROUP = "group:";
    static final String CHANGE = "change:";

    private StateKey() {}

    static String app(AppId id) {
        return APP + id.value();
    }

    static String version(AppId id, Instant version) {
        return VERSION + id.value() + "@" + version.toEpochMilli();
    }

    static String instance(TaskId id) {
        return INSTANCE + id.value();
    }

    static String deployment(String id) {
        return DEPLOYMENT + id;
    }

    static String history(AppId id) {
        return HISTORY + id.value();
    }
}
