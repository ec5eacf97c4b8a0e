package io.moorage.registry;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/**
 * Applies the {@link ElectionTimeouts} to Ratis' election timer, its pre-votes and its leader's step-down. Ratis reads
 * its timeouts on every use but has no setter, so {@link #install} replaces private fields: run {@code
 * RatisTimeoutsTest} after changing its version.
 */
final class RatisTimeouts implements DivisionProperties {
    /** Without a leader there is none to protect, and a failed election should be repeated soon. */
    private static final int LEADERLESS_DIVISOR = 4;

    private final RaftServer.Division division;
    private final DivisionProperties configured;
    private final ElectionTimeouts timeouts;

    private RatisTimeouts(RaftServer.Division division, ElectionTimeouts timeouts) {
        this.division = division;
        this.configured = division.properties();
        this.timeouts = timeouts;
    }

    /** Must be called before the server starts. */
    static void install(RaftServer.Division division, ElectionTimeouts timeouts) {
        set(division, "divisionProperties", new RatisTimeouts(division, timeouts));
        // How long a leader that stepped down does not stand for election; it may be the only one with the longest log.
        // Its setting cannot be used, because that is also the JVM pause after which a leader steps down.
        set(division, "leaderStepDownWaitTime", millis(RaftSettings.ELECTION_MILLIS_MAX));
    }

    private static void set(RaftServer.Division division, String name, Object value) {
        try {
            var field = division.getClass().getDeclaredField(name);
            field.setAccessible(true);
            field.set(division, value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot set Ratis' field '%s'.".formatted(name), e);
        }
    }

    @Override
    public TimeDuration minRpcTimeout() {
        boolean leaderless = division.getInfo().getLeaderId() == null;
        return millis(
                configured.minRpcTimeoutMs() + timeouts.extensionMillis() / (leaderless ? LEADERLESS_DIVISOR : 1));
    }

    @Override
    public TimeDuration maxRpcTimeout() {
        return millis(configured.maxRpcTimeoutMs() + timeouts.extensionMillis());
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return configured.rpcSleepTime();
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return configured.rpcSlownessTimeout();
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
