package io.moorage.master.membership;

import io.moorage.engine.registry.Registry;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.Peers;
import io.moorage.protocol.api.MembershipApi;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports which master leads and which do not respond, in the API and in the log. */
final class MasterWatch {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(MasterWatch.class);

    private final Peers peers;
    private final Registry registry;
    private final MasterCapabilities capabilities;
    private final Set<MasterAddress> silent = new HashSet<>();
    private Optional<MasterAddress> leader = Optional.empty();

    MasterWatch(Peers peers, Registry registry, MasterCapabilities capabilities) {
        this.peers = peers;
        this.registry = registry;
        this.capabilities = capabilities;
    }

    /** Logs what changed since the last call. Called from one thread. */
    void logChanges() {
        var now = peers.otherLeader();
        if (!now.equals(leader) && registry.caughtUp()) {
            now.ifPresent(other -> LOG.info("Master {} is the leader; this master is on standby.", other));
            leader = now;
        }
        silent.retainAll(peers.others());
        peers.others().forEach(other -> silence(other).ifPresent(silence -> logSilence(other, silence)));
    }

    private void logSilence(MasterAddress other, Duration silence) {
        if (silence.compareTo(SILENCE_MAX) > 0) {
            if (silent.add(other)) {
                int count = peers.members().size();
                LOG.warn(
                        "Master {} has not responded for {} s. The cluster needs {} of {} masters for a quorum.",
                        other,
                        silence.toSeconds(),
                        count / 2 + 1,
                        count);
            }
        } else if (silent.remove(other)) {
            LOG.info("Master {} is responding again.", other);
        }
    }

    /** Whether a member responded to this leader within the given time. */
    boolean responded(MasterAddress member, Duration within) {
        return member.equals(peers.self())
                || silence(member)
                        .filter(silence -> silence.compareTo(within) <= 0)
                        .isPresent();
    }

    private Optional<Duration> silence(MasterAddress other) {
        return Optional.ofNullable(
                registry.status().silences().get(other.member().name()));
    }

    /** Describes a member as the leader sees it. */
    MembershipApi.Master describe(MasterAddress member, Map<String, Long> lags) {
        boolean self = member.equals(peers.self());
        boolean responded = responded(member, SILENCE_MAX);
        return new MembershipApi.Master(
                member.toString(),
                self ? "LEADS" : responded ? "STANDS_BY" : "SILENT",
                silence(member).filter(any -> !responded).map(Duration::toMillis),
                self
                        ? Optional.of(0L)
                        : Optional.ofNullable(lags.get(member.member().name())),
                List.copyOf(self ? PreviousRelease.advertisedByMaster() : capabilities.of(member)));
    }
}
