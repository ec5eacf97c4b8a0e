package io.moorage.batch.engine;

import io.moorage.api.tenancy.Requester;
import io.moorage.api.volume.VolumeUse;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.StoredForm;
import io.moorage.workload.mount.VolumeUses;
import java.util.List;
import java.util.stream.Stream;

/** The claims of jobs, workflows and stored definitions on named volumes. A job that has ended has none. */
public final class JobClaims {
    private JobClaims() {}

    public static List<VolumeUse> of(BatchState state, String id) {
        var members = state.members(id);
        if (members.isEmpty()) {
            return state.stored()
                    .get(Requester.UNRESTRICTED, id)
                    .toOptional()
                    .map(stored -> VolumeUses.of(StoredForm.of(stored)))
                    .orElse(List.of());
        }
        return of(members.stream().filter(job -> !job.over() && !job.removing()));
    }

    /** Returns the claims that jobs have while they run. */
    public static List<VolumeUse> of(Stream<Job> jobs) {
        return VolumeUses.merge(jobs.flatMap(job -> uses(job.definition())));
    }

    private static Stream<VolumeUse> uses(JobDefinition job) {
        int parallel = Math.min(job.tasks(), job.concurrency());
        return job.spec().mounts().stream()
                .flatMap(mount -> mount.writer().stream()
                        .map(writer -> VolumeUses.of(writer.workload(), job.role(), mount, parallel, true)));
    }
}
