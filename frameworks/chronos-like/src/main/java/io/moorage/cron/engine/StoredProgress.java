package io.moorage.cron.engine;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.moorage.cron.engine.Progress.ParentSuccess;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Webhook;
import io.moorage.framework.state.Required;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The stored form of {@link Progress} without its counters.
 *
 * @param succeededOrigins one for each of {@code succeeded}; earlier releases stored none
 */
record StoredProgress(
        Instant decidedUntil,
        @Required List<JobName> succeeded,
        List<Forks> succeededOrigins,
        @JsonUnwrapped Origin lastOrigin,
        List<Backfill> backfills,
        List<Webhook.Event> alerts,
        List<Instant> ranEarly,
        Map<String, String> imageDigests) {
    record Forks(Map<JobName, String> forks) {}

    static StoredProgress of(Progress progress) {
        var successes = progress.succeeded();
        return new StoredProgress(
                progress.decidedUntil(),
                successes.stream().map(ParentSuccess::parent).toList(),
                successes.stream().map(success -> new Forks(success.forks())).toList(),
                progress.lastOrigin(),
                progress.backfills(),
                progress.alerts().stream().sorted().toList(),
                progress.ranEarly(),
                progress.imageDigests());
    }

    Progress with(Counters counters) {
        var successes = IntStream.range(0, succeeded.size())
                .mapToObj(at -> new ParentSuccess(
                        succeeded.get(at),
                        at < succeededOrigins.size() ? succeededOrigins.get(at).forks() : Map.of()))
                .toList();
        return new Progress(
                counters, decidedUntil, successes, lastOrigin, backfills, Set.copyOf(alerts), ranEarly, imageDigests);
    }
}
