package io.moorage.workload.volume;

import io.moorage.api.Experimental;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored record of a binding that belongs to no instance.
 *
 * @param id the {@link VolumeBinding#id}
 * @param key the key of its last instance or, if it is adoptable, of its next one
 * @param since when it was detached
 * @param expiry the reading of the retention clock at which its data is deleted; empty for never
 * @param adoptable whether the next instance with this key and role takes it instead of starting empty
 */
@Experimental
public record DetachedVolume(
        String id, String key, Cause cause, Instant since, Optional<Duration> expiry, boolean adoptable) {
    /** Why the binding has no instance. */
    public enum Cause {
        /** Its workload was removed. */
        REMOVED,
        /** Another volume was restored in its place. */
        REPLACED,
        /** It exists on an agent, but the stored state, such as a backup, does not give it to an instance. */
        FOUND
    }

    DetachedVolume expiringAt(Optional<Duration> at) {
        return new DetachedVolume(id, key, cause, since, at, adoptable);
    }
}
