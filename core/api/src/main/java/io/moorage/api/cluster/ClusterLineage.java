package io.moorage.api.cluster;

import io.moorage.api.ClusterId;
import io.moorage.api.Internal;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The relation between a cluster and those restored from its backups. A restored cluster's ID is a version 7 UUID (RFC
 * 9562): the first half holds the time of the restore, and the second half is that of the original ID. So any two restores
 * of one cluster can be ordered, even if they used the same backup.
 */
@Internal
public final class ClusterLineage {
    private static final Pattern RESTORED = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-7000-[0-9a-f]{4}-[0-9a-f]{12}");
    private static final int SECOND_HALF = 18;

    private ClusterLineage() {}

    /** Returns the ID for a cluster that is restored from a backup of {@code source}, which must be a UUID. */
    public static ClusterId successor(ClusterId source, Instant now) {
        long millis = Math.max(
                now.toEpochMilli(), restoredAt(source).orElse(Instant.EPOCH).toEpochMilli() + 1);
        return new ClusterId(new UUID(
                        (millis << 16) | 0x7000, UUID.fromString(source.value()).getLeastSignificantBits())
                .toString());
    }

    /** Returns when the cluster was restored from a backup. Stored state may lack work that was done before then. */
    public static Optional<Instant> restoredAt(ClusterId id) {
        return RESTORED.matcher(id.value()).matches()
                ? Optional.of(Instant.ofEpochMilli(UUID.fromString(id.value()).getMostSignificantBits() >>> 16))
                : Optional.empty();
    }

    /** Returns whether {@code id} is a later restore of the same original cluster as {@code earlier}. */
    public static boolean succeeds(ClusterId id, ClusterId earlier) {
        return !id.equals(earlier)
                && restoredAt(id)
                        .filter(restoredAt(earlier).orElse(Instant.MIN)::isBefore)
                        .isPresent()
                && earlier.value().endsWith(id.value().substring(SECOND_HALF));
    }
}
