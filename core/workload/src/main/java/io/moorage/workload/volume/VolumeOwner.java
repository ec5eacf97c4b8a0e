package io.moorage.workload.volume;

import io.moorage.api.Experimental;
import io.moorage.workload.Turn;
import java.util.List;
import java.util.Optional;

/** A scheduler's workloads, as {@link VolumeRoutes} needs them for {@code moor volume} and for restoring a backup. */
@Experimental
public interface VolumeOwner {
    /** Returns the ID of the workload that an instance key belongs to. By default, it ends at the first slash. */
    default Optional<String> workloadOf(String key) {
        return key.contains("/") ? Optional.of(key.substring(0, key.indexOf('/'))) : Optional.empty();
    }

    /** Returns false if the workload was removed. The volumes that it still has are then listed as kept. */
    boolean exists(String workload);

    /** Plans all workloads with volumes again, because their bindings have changed. */
    void volumesChanged();

    /**
     * Gives detached volumes of one role to a workload, which need not exist yet.
     *
     * @return why that is impossible, in which case nothing has changed
     */
    default Optional<String> restore(Turn turn, String workload, List<DetachedVolume> volumes) {
        return Optional.of("only the volumes of services can be restored. Submit the removed workload again.");
    }
}
