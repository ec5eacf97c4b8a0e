package io.moorage.service.engine;

import io.moorage.workload.offer.Packing;
import io.moorage.workload.volume.DetachedVolumes;
import java.time.Duration;

/**
 * What the operator's settings and the cluster's release decide for requests that do not.
 *
 * @param deleteWipes whether a DELETE without {@code wipe} deletes persistent volumes at once
 * @param pathsNeedOptIn whether new apps route by path only if they opt in
 * @param routesQueue whether a route stays with the app that has it, and does not go to the lowest ID
 * @param sharesOwnIds whether a tenant can show a service to other tenants only under an ID of its own
 * @param freesUploads whether old versions of groups are deleted to free the uploads of removed apps
 */
public record ServiceDefaults(
        Duration volumeRetention,
        boolean deleteWipes,
        boolean pathsNeedOptIn,
        boolean routesQueue,
        boolean sharesOwnIds,
        boolean freesUploads,
        Packing packing) {
    static final ServiceDefaults LATEST =
            new ServiceDefaults(DetachedVolumes.RETENTION_DEFAULT, false, false, true, true, true, Packing.OFF);
}
