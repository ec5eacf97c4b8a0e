package io.moorage.cron.engine;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.moorage.cron.model.JobName;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The runs that led to a run.
 *
 * @param rootTime the due time of the first run in the chain; empty for that run itself
 * @param backfill the job whose backfill started the chain
 * @param forks a token for the run of each ancestor with several children; tokens sort by time
 */
public record Origin(Optional<Instant> rootTime, Optional<JobName> backfill, Map<JobName, String> forks) {
    /** Only the nearest forks are kept, which limits the size of stored records. */
    static final int FORKS_MAX = 32;

    static final Origin NONE = new Origin(Optional.empty(), Optional.empty(), Map.of());

    public Origin {
        forks = forks.size() <= FORKS_MAX
                ? Map.copyOf(forks)
                : forks.entrySet().stream()
                        .sorted(Map.Entry.<JobName, String>comparingByValue().reversed())
                        .limit(FORKS_MAX)
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Most stored runs have no origin, and share one record. */
    @JsonCreator
    static Origin read(
            @JsonProperty("rootTime") Optional<Instant> rootTime,
            @JsonProperty("backfill") Optional<JobName> backfill,
            @JsonProperty("forks") Map<JobName, String> forks) {
        var origin = new Origin(rootTime, backfill, forks);
        return origin.equals(NONE) ? NONE : origin;
    }

    static Origin ofBackfill(JobName job) {
        return new Origin(Optional.empty(), Optional.of(job), Map.of());
    }

    Origin withRootTimeIfAbsent(Instant due) {
        return new Origin(Optional.of(rootTime.orElse(due)), backfill, forks);
    }

    Origin withoutBackfill() {
        return new Origin(rootTime, Optional.empty(), forks);
    }

    Origin plusForks(Map<JobName, String> more) {
        var all = new HashMap<>(forks);
        all.putAll(more);
        return new Origin(rootTime, backfill, all);
    }
}
