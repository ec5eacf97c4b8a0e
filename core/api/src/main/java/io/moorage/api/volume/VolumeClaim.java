package io.moorage.api.volume;

import io.moorage.api.Experimental;
import java.util.List;
import java.util.Optional;

/**
 * A stored definition's use of a named volume. It keeps the volume from being destroyed, also while the workload has no task.
 *
 * @param workload as in {@link io.moorage.api.VolumeWriter}
 * @param finite whether the claim ends by itself, as that of a job without a schedule does. Other writers then wait for it.
 * @param writers the volume's setting, if the definition gives it
 * @param submission absent if the master is to keep what it knows
 * @since 0.6
 */
@Experimental(since = "0.6")
public record VolumeClaim(
        String workload, Access access, boolean finite, Optional<Writers> writers, Optional<Submission> submission) {
    /** How a workload mounts a volume. */
    @Experimental(since = "0.6")
    public enum Access {
        READ,
        WRITE,
        /** Several of its instances or tasks write at the same time. */
        PARALLEL_WRITE
    }

    /** How many unrelated tasks may write to a volume at the same time. */
    @Experimental(since = "0.6")
    public enum Writers {
        ONE,
        MANY
    }

    /**
     * Where a definition came from, which decides with whom it may write.
     *
     * @param directory identifies the directory of its file and the values of the variables; empty if unknown
     * @param with the other workloads that the same command submitted
     * @param runOf the scheduled or stored job that started this one, and lends it its own submission
     */
    @Experimental(since = "0.6")
    public record Submission(String directory, List<String> with, Optional<String> runOf) {
        public static final Submission ALONE = new Submission("", List.of(), Optional.empty());

        public Submission {
            with = List.copyOf(with);
        }

        /** Returns the submission of a run that a scheduled or stored job starts. */
        public static Submission asRunOf(String workload) {
            return new Submission("", List.of(), Optional.of(workload));
        }
    }

    public boolean writes() {
        return access != Access.READ;
    }

    public VolumeClaim with(Optional<Submission> other) {
        return new VolumeClaim(workload, access, finite, writers, other);
    }
}
