package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.cron.model.JobName;
import io.moorage.framework.state.RecordKey;
import java.time.Instant;
import java.util.Optional;

/** The keys of stored records. A job name has neither colon nor at sign, so they are never ambiguous. */
final class StateKey {
    /** The key of a whole history in the format of early versions, and the start of the key of each entry. */
    static final RecordKey<JobName> HISTORY = new RecordKey<>("history:", JobName::value);

    static final RecordKey<TaskId> INSTANCE = new RecordKey<>("instance:", TaskId::value);
    static final RecordKey<JobName> JOB = new RecordKey<>("job:", JobName::value);
    static final RecordKey<JobName> PROGRESS = new RecordKey<>("progress:", JobName::value);
    static final RecordKey<Run> RUN = new RecordKey<>("run:", Run::id);
    static final RecordKey<String> WAVE = RecordKey.ofText("wave:");
    static final RecordKey<Long> WEBHOOK = new RecordKey<>("webhook:", String::valueOf);

    private StateKey() {}

    static String history(JobName name, int place) {
        return HISTORY.of(name) + ":" + place;
    }

    /** Returns the run that an instance's key names. Its task may be running, so its slot must not be decided again. */
    static Optional<Run> runOf(String key) {
        return INSTANCE.matches(key) ? Run.named(INSTANCE.idIn(key)) : Optional.empty();
    }

    static String wave(Instant due, String mark) {
        return WAVE.of(due.toEpochMilli() + "-" + mark);
    }
}
