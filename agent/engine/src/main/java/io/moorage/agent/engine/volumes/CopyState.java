package io.moorage.agent.engine.volumes;

import io.moorage.api.retry.BackoffPolicy;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeCopy.SnapshotResult;
import java.time.Duration;
import java.util.Optional;

/** A copy's record, with what the agent knows about it only in memory. Times are uptimes. */
final class CopyState {
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofSeconds(2), Duration.ofSeconds(256));

    LocalCopy stored;
    long usedBytes;
    boolean enforced;
    String warning = "";
    Optional<SnapshotResult> snapshot = Optional.empty();
    Duration leaseUntil = Duration.ZERO;
    Duration retryAt = Duration.ZERO;
    /** The move for which all tasks have exited. */
    String releasedFor = "";
    /** The move whose last pass was sent. */
    String sentMove = "";

    /** Since when the master has had no record of this copy of a persistent volume. */
    Optional<Duration> unrecordedSince = Optional.empty();

    private int failures;

    CopyState(LocalCopy stored) {
        this.stored = stored;
    }

    boolean leaseExpired(Duration uptime) {
        return !stored.lease().isZero() && uptime.compareTo(leaseUntil) >= 0;
    }

    /** A failure is not saved: the disk may be full, and a restart fails an unfinished transfer anyway. */
    void fail(String error, Duration uptime) {
        stored = stored.with(new VolumeCopy.Transfer(stored.moveId(), VolumeCopy.Phase.FAILED, 0, error));
        retryAt = uptime.plus(RETRY.delay(++failures));
    }

    VolumeCopy report() {
        return new VolumeCopy(
                stored.volume(),
                stored.generation(),
                stored.state(),
                stored.since(),
                usedBytes,
                enforced,
                stored.lease(),
                warning,
                stored.transfer(),
                snapshot);
    }
}
