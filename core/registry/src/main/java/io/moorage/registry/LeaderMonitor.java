package io.moorage.registry;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's failure detector. Ratis' own timer fires up to twice its random timeout after a failure; it remains the
 * fallback, and is set long enough for a busy machine.
 */
final class LeaderMonitor implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderMonitor.class);
    private static final long TICK_MILLIS = 50;
    private static final int TICKS_PER_CONNECT = 40;

    private final RaftServer.Division division;

    LeaderMonitor(RaftServer.Division division) {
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
        var candidacy = new Candidacy(division, leader.getId());
        var timeout = new SilenceTimeout();
        var exits = new Semaphore(0);
        var connection = new LeaderConnection(RaftPeers.member(leader), exits::release);
        try (connection) {
            boolean exited = false;
            for (long tick = 0; ; tick++) {
                long before = System.nanoTime();
                boolean justExited = exits.tryAcquire(TICK_MILLIS, TimeUnit.MILLISECONDS);
                long delay = Math.max(0, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - before) - TICK_MILLIS);
                if (!followed().equals(Optional.of(leader))) {
                    return;
                }
                long silence = silenceMillis();
                exited = justExited || (exited && silence >= TICK_MILLIS);
                if (timeout.expired(silence, delay, candidacy.rank())) {
                    candidacy.afterSilence();
                } else if (exited) {
                    candidacy.afterExit();
                } else if (tick % TICKS_PER_CONNECT == 0) {
                    candidacy.connect();
                }
            }
        }
    }

    /** Zero while this member is still writing what the leader sent. */
    private long silenceMillis() {
        var follower = division.getInfo().getRoleInfoProto().getFollowerInfo();
        return follower.getOutstandingOp() > 0 ? 0 : follower.getLeaderInfo().getLastRpcElapsedTimeMs();
    }
}
