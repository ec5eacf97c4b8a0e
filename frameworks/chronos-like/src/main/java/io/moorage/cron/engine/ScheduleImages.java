package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.cron.model.JobDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps batch work on the images of its first successful run, until its work changes. Until then, each
 * run resolves the tags, so a corrected image is found. After a failover, the next successful run counts as the first.
 */
final class ScheduleImages {
    private final Map<TaskId, JobDefinition> trials = new HashMap<>();

    /** Records the start of a run. */
    void launch(Job job, TaskId taskId) {
        trials.putIfAbsent(taskId, job.definition());
    }

    /** Returns the job with the digests that a successful run reports, if some are new. */
    Optional<Job> succeeded(Job job, TaskId taskId, Map<String, String> reported) {
        var trial = trials.get(taskId);
        if (trial == null || !trial.hasSameWorkAs(job.definition())) {
            return Optional.empty();
        }
        var digests = new HashMap<>(reported);
        digests.putAll(job.progress().imageDigests());
        return Optional.of(job.with(job.progress().imageDigests(digests))).filter(changed -> !changed.equals(job));
    }

    void remove(TaskId taskId) {
        trials.remove(taskId);
    }
}
