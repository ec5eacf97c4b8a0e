package io.moorage.registry;

import io.moorage.engine.registry.PauseBackoff;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's failure detector. Ratis' own timer fires up to twice its random timeout after a failure; it remains the
 * fallback. Silences that end, and so were no failure, extend the {@link ElectionTimeouts}.
 */
final class LeaderMonitor implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderMonitor.class);
    private static final long TICK_MILLIS = 50;
    private static final int TICKS_PER_CONNECT = 40;
    private static final long RETURN_POLL_MILLIS = 500;

    private final RaftServer.Division division;
    private final Lease lease;
    private final ElectionTimeouts timeouts;
    private final ChannelResets resets = new ChannelResets();

    LeaderMonitor(RaftServer.Division division, Lease lease, ElectionTimeouts timeouts) {
        this.lease = lease;
        this.timeouts = timeouts;
        this.division = division;
    }

    /** Runs until the Raft server closes. */
    @Override
    public void run() {
        while (division.getInfo().isAlive()) {
            try {
                Thread.sleep(TICK_MILLIS);
                var leader = followed();
                if (leader.isPresent()) {
                    monitor(leader.get());
                } else if (division.getInfo().isLeader()) {
                    monitorMajority();
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("Cannot check the leader; the election timeout still applies.", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private Optional<RaftPeer> followed() {
        var info = division.getInfo();
        var members = division.getRaftConf();
        return info.isAlive() && info.isFollower() && members.getPeer(division.getId()) != null
                ? Optional.ofNullable(info.getLeaderId()).map(id -> members.getPeer(id))
                : Optional.empty();
    }

    private void monitor(RaftPeer leader) throws IOException, InterruptedException {
        var candidacy = new Candidacy(division, leader.getId(), timeouts, resets);
        var timeout = new SilenceTimeout();
        var exits = new Semaphore(0);
        var connection = new LeaderConnection(RaftPeers.member(leader), exits::release);
        try (connection) {
            boolean exited = false;
            long silence = 0;
            for (long tick = 0; ; tick++) {
                long before = System.nanoTime();
                boolean justExited = exits.tryAcquire(TICK_MILLIS, TimeUnit.MILLISECONDS);
                long delay = Math.max(0, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - before) - TICK_MILLIS);
                if (!followed().equals(Optional.of(leader))) {
                    if (!exited && !justExited) {
                        awaitReturn(candidacy, silence);
                    }
                    return;
                }
                long previous = silence;
                silence = silenceMillis(division);
                if (silence < previous) {
                    // Granting a pre-vote also resets Ratis' timer, so only the leader can confirm its return.
                    awaitReturn(candidacy, previous);
                }
                exited = justExited || (exited && silence >= TICK_MILLIS);
                if (timeout.expired(silence, timeouts.extensionMillis(), delay, candidacy.rank())) {
                    candidacy.afterSilence();
                } else if (exited) {
                    candidacy.afterExit();
                } else if (tick % TICKS_PER_CONNECT == 0) {
                    candidacy.connect();
                }
            }
        }
    }

    private void monitorMajority() throws InterruptedException {
        long silence = 0;
        while (division.getInfo().isLeader() && division.getInfo().isAlive()) {
            long previous = silence;
            silence = lease.majoritySilenceMillis(division);
            if (silence < previous) {
                timeouts.silenceEnded(previous);
            }
            Thread.sleep(TICK_MILLIS);
        }
        awaitReturn(new Candidacy(division, division.getId(), timeouts, resets), silence);
    }

    /** After a long silence, finds out in the background whether the leader or its majority was only slow. */
    private void awaitReturn(Candidacy candidacy, long silenceMillis) {
        if (silenceMillis < RaftSettings.ELECTION_MILLIS_MIN / 2) {
            return;
        }
        long silentSince = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(silenceMillis);
        LongSupplier total = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - silentSince);
        Thread.startVirtualThread(() -> {
            try {
                while (total.getAsLong() < PauseBackoff.MILLIS_MAX
                        && division.getInfo().isAlive()) {
                    if (candidacy.leaderIsConnected()) {
                        timeouts.silenceEnded(total.getAsLong());
                        return;
                    }
                    Thread.sleep(RETURN_POLL_MILLIS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Zero while this member is still writing what the leader sent. */
    static long silenceMillis(RaftServer.Division division) {
        var follower = division.getInfo().getRoleInfoProto().getFollowerInfo();
        return follower.getOutstandingOp() > 0 ? 0 : follower.getLeaderInfo().getLastRpcElapsedTimeMs();
    }
}
