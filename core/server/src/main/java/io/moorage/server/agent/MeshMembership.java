package io.moorage.server.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.agent.daemon.Agent;
import io.moorage.api.mesh.MeshNetwork;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.api.mesh.MeshStatus;
import io.moorage.codec.DiskFiles;
import io.moorage.codec.RecordCodec;
import io.moorage.link.MeshRoster;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the mesh's plugin to the masters. It keeps their last list of members in {@code DATA/mesh-peers.json}, so that a host
 * can reboot while they are down. Thread-safe.
 */
final class MeshMembership implements MeshNetwork.Membership {
    private static final Logger LOG = LoggerFactory.getLogger(MeshMembership.class);
    private static final RecordCodec<ToAgent> CODEC = RecordCodec.json(ToAgent.class);
    private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(30);

    private final MeshAddress address;
    private final String localIp;
    private final List<String> masterIps;
    private final Path file;
    private final MeshRoster roster = new MeshRoster();
    private volatile Optional<Agent> agent = Optional.empty();
    private volatile String savedDigest;
    private @Nullable MeshPeer self;
    private @Nullable MeshStatus status;
    private long sentNanos;

    MeshMembership(MeshAddress address, String localIp, List<String> masterIps, Path data) {
        this.address = address;
        this.localIp = localIp;
        this.masterIps = masterIps;
        file = data.resolve("mesh-peers.json");
        try {
            if (Files.exists(file) && CODEC.decode(Files.readAllBytes(file)) instanceof ToAgent.MeshPeers saved) {
                roster.apply(saved);
            }
        } catch (IOException e) {
            LOG.warn("Cannot read '{}', so the mesh waits for a master: {}", file, e.toString());
        }
        savedDigest = roster.digest();
    }

    void connect(Agent started) {
        agent = Optional.of(started);
        started.followMesh(this::receive, this::send);
        send();
    }

    @Override
    public MeshRange range() {
        return address.range();
    }

    @Override
    public String address() {
        return address.ip();
    }

    @Override
    public String localIp() {
        return localIp;
    }

    @Override
    public List<String> masterIps() {
        return masterIps;
    }

    @Override
    public synchronized List<MeshPeer> peers() {
        return roster.snapshot().changed();
    }

    @Override
    public boolean gone() {
        return agent.filter(running -> running.image().gone()).isPresent();
    }

    @Override
    public void report(MeshPeer newSelf, MeshStatus newStatus) {
        ToAgent.MeshPeers members;
        String digest;
        synchronized (this) {
            boolean changed = !newSelf.equals(self) || !newStatus.equals(status);
            self = newSelf;
            status = newStatus;
            if (changed || System.nanoTime() - sentNanos > REPEAT_INTERVAL.toNanos()) {
                send();
            }
            members = roster.snapshot();
            digest = roster.digest();
        }
        // The link's thread needs the lock, and must not wait for the disk.
        if (!digest.equals(savedDigest)) {
            try {
                DiskFiles.replace(file, new String(CODEC.encode(members), UTF_8));
                savedDigest = digest;
            } catch (IOException e) {
                LOG.debug("Cannot write '{}'; the next report tries again.", file, e);
            }
        }
    }

    private synchronized void receive(ToAgent.MeshPeers message) {
        roster.apply(message);
    }

    private synchronized void send() {
        if (self != null && status != null) {
            var report = new ToMaster.MeshReport(self, roster.digest(), status);
            agent.ifPresent(running -> running.reportMesh(report));
            sentNanos = System.nanoTime();
        }
    }
}
