package io.moorage.cron.engine;

import io.moorage.cron.model.JobName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;

/** Counts the active runs that each job's backfill has caused, including those of dependent jobs. */
final class BackfillActivity {
    private final Map<JobName, Integer> active = new HashMap<>();
    private final LinkedHashSet<JobName> woken = new LinkedHashSet<>();

    void add(Run run) {
        run.origin().backfill().ifPresent(job -> active.merge(job, 1, Integer::sum));
    }

    void remove(Run run) {
        run.origin().backfill().ifPresent(job -> {
            active.computeIfPresent(job, (name, count) -> count == 1 ? null : count - 1);
            wake(job);
        });
    }

    /** Requests a check whether the job's next slot can start. */
    void wake(JobName job) {
        woken.add(job);
    }

    boolean anyWoken() {
        return !woken.isEmpty();
    }

    /** Removes one woken job, and returns it unless its backfill has active runs. */
    Optional<JobName> takeIfIdle() {
        return Optional.of(woken.removeFirst()).filter(job -> !active.containsKey(job));
    }
}
