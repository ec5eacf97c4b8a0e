package io.moorage.batch.engine;

import io.moorage.api.TaskId;
import io.moorage.api.WorkloadIds;
import io.moorage.framework.state.RecordKey;

/** The keys of stored records. A job's ID has no colon or dot, and is flat where a slash follows it, so they are never ambiguous. */
final class StateKey {
    static final RecordKey<String> JOB = RecordKey.ofText("job:");
    static final RecordKey<String> COURSE = RecordKey.ofText("course:");
    static final RecordKey<String> CHUNK = RecordKey.ofText("chunk:");
    static final RecordKey<TaskId> TASK = new RecordKey<>("task:", TaskId::value);

    /** The underscore keeps {@link #jobOf} from taking this for a record of the job with the same ID. */
    static final RecordKey<String> STORED = RecordKey.ofText("stored:_");

    private StateKey() {}

    static String chunk(String id, int number) {
        return CHUNK.of(WorkloadIds.flat(id) + "/" + number);
    }

    /** The id of the job that a record is part of. */
    static String jobOf(String key) {
        var rest = key.substring(key.indexOf(':') + 1);
        return WorkloadIds.ofFlat(
                CHUNK.matches(key) ? before(rest, '/') : TASK.matches(key) ? before(rest, '.') : rest);
    }

    private static String before(String text, char end) {
        int at = text.indexOf(end);
        return at < 0 ? text : text.substring(0, at);
    }
}
