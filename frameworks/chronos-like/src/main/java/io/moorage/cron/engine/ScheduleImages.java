package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.ImageResolution;
import io.moorage.cron.model.JobDefinition;
import io.moorage.framework.model.ImageTag;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a job that pins its images on those of its first successful run, until its work changes. Until then, each
 * run resolves the tags, so a corrected image is found. After a failover, the next successful run counts as the first.
 */
final class ScheduleImages {
    private record Trial(JobDefinition definition, Map<String, String> digests) {}

    private final Map<TaskId, Trial> trials = new HashMap<>();

    TaskInfo pin(Job job, TaskInfo task) {
        if (!job.definition().behavior().pinsImages()) {
            return task;
        }
        var digest = Optional.ofNullable(launch(job, task.taskId()).get(ImageTag.NO_STEP));
        return ImageTag.pin(task, digest, ImageResolution.NEWEST);
    }

    /** Records the start of a run, and returns the digests that it must use, by step. */
    Map<String, String> launch(Job job, TaskId taskId) {
        trials.putIfAbsent(taskId, new Trial(job.definition(), Map.of()));
        return job.progress().imageDigests();
    }

    /** Records the digests that a run reports. Returns the job with them, if the run has succeeded and some are new. */
    Optional<Job> update(Job job, TaskId taskId, Map<String, String> reported, boolean succeeded) {
        var trial = trials.computeIfPresent(
                taskId, (id, known) -> reported.isEmpty() ? known : new Trial(known.definition(), reported));
        if (!succeeded || trial == null || !trial.definition().hasSameWorkAs(job.definition())) {
            return Optional.empty();
        }
        var digests = new HashMap<>(trial.digests());
        digests.putAll(job.progress().imageDigests());
        return Optional.of(job.with(job.progress().imageDigests(digests))).filter(changed -> !changed.equals(job));
    }

    void remove(TaskId taskId) {
        trials.remove(taskId);
    }
}
