package io.moorage.master.alerts;

import io.moorage.api.Blob;
import io.moorage.engine.notice.Subject;
import io.moorage.master.membership.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The alert that there is no leader. The registry cannot be written then, so each master keeps this alert's state in a file. */
final class LeaderAlert {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderAlert.class);

    /** A master that starts is usually about to end an outage that another one has reported. */
    private static final Duration START_GRACE = Duration.ofMinutes(2);

    private final Membership membership;
    private final Path file;
    private final long startNanos = System.nanoTime();
    private volatile boolean hadLeader;

    LeaderAlert(Membership membership, Path file) {
        this.membership = membership;
        this.file = file;
    }

    /** Of the masters that reach each other, only the first reports the problem. */
    Findings check() {
        var peers = membership.peers();
        boolean missing = peers.leader().isEmpty();
        if (!missing) {
            hadLeader = true;
        }
        boolean starting = !hadLeader && System.nanoTime() - startNanos < START_GRACE.toNanos();
        var reachable = membership.reachable();
        if (!missing || starting || !peers.isMember() || reachable.indexOf(peers.self()) != 0) {
            return new Findings(List.of(), alert -> missing);
        }
        int count = peers.members().size();
        var problem = new Findings.Finding(
                "leader",
                true,
                "master",
                Subject.CLUSTER,
                "Master %s finds no leader".formatted(peers.self()),
                "It reaches %d of %d masters, and the cluster needs %d. Without a leader, tasks keep running but none are started."
                        .formatted(reachable.size(), count, count / 2 + 1));
        return new Findings(List.of(problem), alert -> false);
    }

    Blob read() {
        try {
            return Files.exists(file)
                    ? AlertState.decode(Blob.of(Files.readAllBytes(file))).encode()
                    : Blob.EMPTY;
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read '{}', so an alert about the leader may be repeated: {}", file, e.toString());
            return Blob.EMPTY;
        }
    }

    /** Returns true even after a failure, because a full disk may be the reason that there is no leader. */
    boolean store(Blob state) {
        try {
            Files.move(
                    Files.write(file.resolveSibling(file.getFileName() + ".new"), state.toBytes()),
                    file,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.warn("Cannot write '{}', so an alert about the leader may be repeated: {}", file, e.toString());
        }
        return true;
    }
}
