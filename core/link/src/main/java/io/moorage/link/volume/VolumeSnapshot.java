package io.moorage.link.volume;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A snapshot that the master accepted from the holder of its generation.
 *
 * @param id restic's full ID
 * @param request it contains everything that was written before the request's time
 * @param frozen how long the tasks were frozen
 */
public record VolumeSnapshot(
        String id,
        long generation,
        NamedVolume.SnapshotRequest request,
        long bytes,
        Duration frozen,
        Optional<Instant> verifiedAt,
        boolean damaged) {
    public Instant at() {
        return request.at();
    }
}
