package io.moorage.master.membership;

import io.moorage.api.ClusterId;
import io.moorage.engine.registry.Registry;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.protocol.api.MembershipApi;
import io.moorage.registry.GroupAdmin;
import io.moorage.registry.RaftRegistry;
import io.moorage.trust.MasterTrust;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This master's part in the group of masters, from its start to the handover of its leadership. Thread-safe. */
public final class Membership {
    public static final int MASTERS_MAX = 7;

    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private final Optional<RaftRegistry> raft;
    private final Peers peers;
    private final MasterCapabilities capabilities;
    private final MasterWatch watch;
    private final Consumer<String> onFailure;
    private volatile Optional<MembershipChanges> changes = Optional.empty();

    /**
     * Creates the membership. A registry that is not replicated has this master as its only member.
     *
     * @param onFailure receives the reason if this master must stop
     */
    public Membership(
            Registry registry,
            Supplier<MasterAddress> configured,
            Optional<MasterTrust> trust,
            Consumer<String> onFailure) {
        this.onFailure = onFailure;
        raft = registry instanceof RaftRegistry replicated ? Optional.of(replicated) : Optional.empty();
        peers = new Peers(() -> group().map(GroupAdmin::view), configured, trust);
        capabilities = new MasterCapabilities(peers::others);
        watch = new MasterWatch(peers, registry, capabilities);
        raft.ifPresent(replicated -> replicated.onGroupChange(peers::refresh));
    }

    /** Monitors the other masters until Vert.x is closed. The registry must have started. */
    public void start(Vertx vertx, ListenAddress listen) throws IOException {
        if (peers.self().port() != listen.port()) {
            throw new IOException("The other masters know this master as %s, but it listens on port %d."
                    .formatted(peers.self(), listen.port()));
        }
        var client = new PeerClient(vertx, peers.clientOptions());
        changes = raft.map(registry -> new MembershipChanges(peers, registry, watch, capabilities, client, listen));
        Runnable poll = () -> peers.others().forEach(other -> capabilities.poll(client, other));
        vertx.setPeriodic(1, MasterCapabilities.INTERVAL.toMillis(), timer -> poll.run());
        // A master that has just joined must know the others before one of them fails.
        peers.onChange(poll);
        vertx.setPeriodic(MasterWatch.INTERVAL.toMillis(), timer -> {
            peers.refresh(); // Ratis does not report that a follower has lost its leader.
            watch.logChanges();
            peers.leader()
                    .flatMap(leader -> capabilities.checkFirstLeader(leader, peers.self()))
                    .ifPresent(onFailure);
        });
    }

    /** Returns whether this standby can connect to the leader, as it must to forward requests. */
    public boolean reachesLeader() {
        return peers.otherLeader().map(capabilities::isReachable).orElse(true);
    }

    /** Returns the masters that respond to this one, including itself, sorted. */
    public List<MasterAddress> reachable() {
        return peers.members().stream().filter(capabilities::isReachable).toList();
    }

    public Peers peers() {
        return peers;
    }

    /** Returns the capabilities of each other master. A master has none until it has responded. */
    public List<Set<String>> otherCapabilities() {
        return capabilities.ofOthers();
    }

    /** The capabilities that every master has. */
    public Set<String> commonCapabilities() {
        return capabilities.common();
    }

    /** Empty until this master has started. */
    public Optional<MembershipChanges> changes() {
        return changes;
    }

    /** The masters as the leader sees them. */
    public MembershipApi.MasterList masters() {
        var lags = group().map(GroupAdmin::lags).orElse(Map.of());
        var masters = peers.members().stream().map(member -> watch.describe(member, lags));
        return new MembershipApi.MasterList(
                masters.toList(), peers.term(), peers.clusterId().map(ClusterId::value));
    }

    /** Hands leadership to another master, if this one leads. Blocks for a few seconds at most. */
    public void handOver() {
        var group = group();
        if (group.isPresent()) {
            try {
                group.get().handOver();
            } catch (IOException e) {
                LOG.warn("Cannot hand over leadership; the other masters will hold an election: {}", e.getMessage());
            }
        }
    }

    private Optional<GroupAdmin> group() {
        return raft.flatMap(RaftRegistry::group);
    }
}
