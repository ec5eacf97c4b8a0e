package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ImageResolution;
import io.moorage.framework.model.ImageTag;
import io.moorage.workload.spec.TaskSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a job in the format {@code moorage: 1} on the image of its first successful run, until its task changes. Until then, each
 * run resolves the tag, so a corrected image is found. After a failover, the next successful run counts as the first.
 */
final class ScheduleImages {
    private record Trial(TaskSpec spec, Optional<String> digest) {}

    private final Map<TaskId, Trial> trials = new HashMap<>();

    TaskInfo pin(Job job, TaskInfo task) {
        var spec = job.definition().spec();
        if (job.definition().format().isEmpty() || spec.image().isEmpty()) {
            return task;
        }
        if (job.progress().imageDigest().isEmpty()) {
            trials.put(task.taskId(), new Trial(spec, Optional.empty()));
        }
        return ImageTag.pin(task, job.progress().imageDigest(), ImageResolution.NEWEST);
    }

    /** Returns the job with a digest, if this status ends its first successful run. */
    Optional<Job> update(Job job, TaskStatus status) {
        var reported = ImageTag.reportedDigest(status);
        var trial = trials.computeIfPresent(
                status.taskId(), (id, known) -> new Trial(known.spec(), reported.or(known::digest)));
        return Optional.ofNullable(trial)
                .filter(any -> status.state() == TaskState.TASK_FINISHED
                        && job.progress().imageDigest().isEmpty())
                .filter(ran -> ran.spec().equals(job.definition().spec()))
                .flatMap(Trial::digest)
                .map(digest -> job.with(job.progress().imageDigest(Optional.of(digest))));
    }

    void remove(TaskId taskId) {
        trials.remove(taskId);
    }
}
