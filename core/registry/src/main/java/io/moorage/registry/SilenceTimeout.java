package io.moorage.registry;

/** Decides when a leader has been silent for too long. Delays of the local process extend the timeout. */
final class SilenceTimeout {
    /** By then the other followers, whose last heartbeat may be later, grant a pre-vote. */
    private static final long TIMEOUT_MILLIS = RaftSettings.ELECTION_MILLIS_MIN + 2 * RaftSettings.HEARTBEAT_MILLIS;

    /** Followers time out in turn, so that they do not split the vote. */
    private static final long STAGGER_MILLIS = 200;

    /** A heartbeat passes through several threads, each of which may be delayed as much as the caller. */
    private static final int DELAY_FACTOR = 4;

    private long previousSilenceMillis;
    private long extensionMillis;

    /**
     * Records one observation and returns whether the timeout has expired.
     *
     * @param backoffMillis the extension that earlier pauses have caused
     * @param delayMillis how much later than scheduled this observation is
     * @param rank this member's position among the followers, from 0
     */
    boolean expired(long silenceMillis, long backoffMillis, long delayMillis, long rank) {
        if (silenceMillis < Math.max(previousSilenceMillis, RaftSettings.HEARTBEAT_MILLIS)) {
            extensionMillis = 0;
        }
        previousSilenceMillis = silenceMillis;
        extensionMillis += DELAY_FACTOR * delayMillis;
        return silenceMillis >= TIMEOUT_MILLIS + rank * STAGGER_MILLIS + Math.max(backoffMillis, extensionMillis);
    }
}
