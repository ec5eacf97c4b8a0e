package io.moorage.workload.volume;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.workload.offer.RoleClaim;
import java.util.List;

/**
 * The volumes of one instance.
 *
 * @param key the instance's name, which is the same for each of its tasks and unique in the framework
 * @param claim the claim of its tasks, whose role cannot be {@code *}; see {@link PersistentVolumes#roleFor}
 * @param resizable whether a launch resizes existing volumes whose size differs
 */
@Experimental
public record VolumeRequest(String key, RoleClaim claim, List<VolumeSpec> volumes, boolean resizable) {
    public VolumeRequest {
        volumes = List.copyOf(volumes);
        if (volumes.isEmpty() || claim.role().equals(Role.DEFAULT)) {
            throw new IllegalArgumentException(
                    "Instance '%s' needs at least one volume and a role other than '*'.".formatted(key));
        }
        if (claim.revocable()) {
            throw new IllegalArgumentException(
                    "Instance '%s' has persistent volumes, so it cannot be revocable.".formatted(key));
        }
    }

    /** Returns whether volumes that were created from these specifications can serve this request. */
    boolean accepts(List<VolumeSpec> existing) {
        return resizable ? VolumeSpec.differOnlyInSize(existing, volumes) : existing.equals(volumes);
    }
}
