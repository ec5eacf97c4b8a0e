package io.moorage.service.engine;

import io.moorage.workload.offer.Packing;
import io.moorage.workload.volume.DetachedVolumes;
import java.time.Duration;

/**
 * What the operator's settings decide for requests that do not.
 *
 * @param deleteKeepsVolumes whether a DELETE without {@code wipe} keeps persistent volumes
 * @param instancesMax the instances of all services that the master's heap has room for
 */
public record ServiceDefaults(Duration volumeRetention, boolean deleteKeepsVolumes, Packing packing, int instancesMax) {
    static final ServiceDefaults INITIAL =
            new ServiceDefaults(DetachedVolumes.RETENTION_DEFAULT, true, Packing.OFF, Integer.MAX_VALUE);
}
