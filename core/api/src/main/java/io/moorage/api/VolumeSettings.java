package io.moorage.api;

import java.time.Duration;
import java.util.Optional;

/**
 * How a named volume is protected.
 *
 * @param snapshotEvery the interval of automatic snapshots, or zero for none
 * @param snapshotsKept how many automatic snapshots are kept, and how many requested ones
 * @param freezeMax how long a snapshot may freeze the tasks, or zero to leave consistency to the hooks
 * @param before a shell command that runs in the task before a snapshot, or empty
 * @param after a shell command that runs in the task once the files are copied, even after a failure, or empty
 * @param lease how long tasks keep running without contact with a master. After that, the volume recovers on another
 *     agent by itself. With zero, tasks keep running, and a person decides.
 * @param emptyIfLost whether a lost volume without a snapshot starts empty
 */
@Experimental
public record VolumeSettings(
        Duration snapshotEvery,
        int snapshotsKept,
        Duration freezeMax,
        String before,
        String after,
        Duration lease,
        boolean emptyIfLost) {
    public static final int SNAPSHOTS_KEPT_MAX = 200;
    public static final int HOOK_LENGTH_MAX = 4_096;
    public static final Duration INTERVAL_MIN = Duration.ofSeconds(10);
    public static final Duration INTERVAL_MAX = Duration.ofDays(366);
    public static final Duration FREEZE_MAX = Duration.ofMinutes(10);

    public static final VolumeSettings DEFAULT =
            new VolumeSettings(Duration.ofDays(1), 14, Duration.ofSeconds(30), "", "", Duration.ZERO, false);

    /** Returns why the settings are invalid, if they are. */
    public Optional<String> problem() {
        if (!isInterval(snapshotEvery) || !isInterval(lease)) {
            return Optional.of("the snapshot interval and the lease must be between 10 seconds and 366 days");
        }
        if (snapshotsKept < 1 || snapshotsKept > SNAPSHOTS_KEPT_MAX) {
            return Optional.of("the number of snapshots to keep must be between 1 and " + SNAPSHOTS_KEPT_MAX);
        }
        if (freezeMax.isNegative() || freezeMax.compareTo(FREEZE_MAX) > 0) {
            return Optional.of("the freeze limit must be at most 10 minutes");
        }
        return Math.max(before.length(), after.length()) > HOOK_LENGTH_MAX
                ? Optional.of("a hook may have at most %d characters".formatted(HOOK_LENGTH_MAX))
                : Optional.empty();
    }

    private static boolean isInterval(Duration time) {
        return time.isZero() || (time.compareTo(INTERVAL_MIN) >= 0 && time.compareTo(INTERVAL_MAX) <= 0);
    }

    /** Returns the disk that a volume takes on an agent. Snapshots need a staging copy unless the file system clones files. */
    public long diskMib(long sizeMib, boolean clones) {
        return clones || snapshotEvery.isZero() || freezeMax.isZero() ? sizeMib : 2 * sizeMib;
    }
}
