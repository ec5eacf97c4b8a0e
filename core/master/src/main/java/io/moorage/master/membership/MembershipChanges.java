package io.moorage.master.membership;

import io.moorage.link.Capabilities;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.registry.GroupAdmin;
import io.moorage.registry.RaftRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds and removes masters, one at a time, on the leader. Both operations block and can be repeated safely. */
public final class MembershipChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipChanges.class);
    private static final Duration RESPONSIVE = Duration.ofSeconds(1);
    private static final String HOW_TO_START =
            "Start it with an empty data directory, the same cluster secret and --join.";

    /** The result of a change. */
    public sealed interface Result {}

    /** The members are as requested. */
    public record Done() implements Result {}

    /** Nothing was changed. */
    public record Rejected(String reason) implements Result {}

    /** The change is not complete; the caller should repeat the request. */
    public record Retry(String reason) implements Result {}

    private final Peers peers;
    private final RaftRegistry registry;
    private final MasterWatch watch;
    private final MasterCapabilities capabilities;
    private final PeerClient client;
    private final ListenAddress listen;

    MembershipChanges(
            Peers peers,
            RaftRegistry registry,
            MasterWatch watch,
            MasterCapabilities capabilities,
            PeerClient client,
            ListenAddress listen) {
        this.peers = peers;
        this.registry = registry;
        this.watch = watch;
        this.capabilities = capabilities;
        this.client = client;
        this.listen = listen;
    }

    public synchronized Result add(MasterAddress added) {
        var members = peers.members();
        if (members.contains(added)) {
            return new Done();
        }
        var next = Stream.concat(members.stream(), Stream.of(added)).toList();
        var problem = checkMembers(members, next);
        try {
            if (problem.isEmpty()) {
                problem = checkCandidate(added, PeerInfo.fetch(client, added));
            }
        } catch (IOException e) {
            return unanswered(e);
        }
        if (problem.isPresent()) {
            return new Rejected(problem.get());
        }
        return group().view().self().name().equals(Peers.SINGLE) ? openRegistryTo(added) : setMembers(members, next);
    }

    public synchronized Result remove(MasterAddress removed) {
        var members = peers.members();
        if (!members.contains(removed)) {
            return new Done();
        }
        var next = members.stream().filter(member -> !member.equals(removed)).toList();
        var problem = checkMembers(members, next);
        if (problem.isPresent()) {
            return new Rejected(problem.get());
        }
        if (!removed.equals(peers.self())) {
            return setMembers(members, next);
        }
        try {
            group().handOver();
            return new Retry("The master has handed over leadership.");
        } catch (IOException e) {
            return new Retry("The master could not hand over leadership: %s.".formatted(e.getMessage()));
        }
    }

    private Optional<String> checkMembers(List<MasterAddress> members, List<MasterAddress> next) {
        if (next.isEmpty() || next.size() > Membership.MASTERS_MAX) {
            return Optional.of("A cluster must have 1 to %d masters.".formatted(Membership.MASTERS_MAX));
        }
        var silent = next.stream()
                .filter(member -> members.contains(member) && !watch.responded(member, RESPONSIVE))
                .toList();
        if (2 * silent.size() >= next.size()) {
            return Optional.of(
                    "The cluster would lose its quorum because there is no response from %s. Restart or remove those masters first."
                            .formatted(silent));
        }
        return Optional.empty();
    }

    /** Returns the result for a candidate whose report could not be fetched. */
    static Result unanswered(IOException error) {
        var reason = String.valueOf(error.getMessage());
        return PeerInfo.isStarting(error) ? new Retry(reason) : new Rejected(reason + " " + HOW_TO_START);
    }

    private Optional<String> checkCandidate(MasterAddress added, PeerInfo info) {
        if (!peers.clusterId().equals(Optional.of(info.clusterId()))) {
            return Optional.of("It belongs to another cluster, '%s'. %s"
                    .formatted(info.clusterId().value(), HOW_TO_START));
        }
        if (!info.address().equals(added)) {
            return Optional.of("Its address is %s. Use that address.".formatted(info.address()));
        }
        if (!info.members().isEmpty()) {
            return Optional.of("It has data from an earlier membership. " + HOW_TO_START);
        }
        if (PreviousRelease.isOlder(info.capabilities())) {
            return Optional.of(PreviousRelease.tooOld("It"));
        }
        var missing = Capabilities.missing(capabilities.common(), info.capabilities());
        if (!missing.isEmpty()) {
            return Optional.of("It lacks the capabilities %s. Upgrade it first.".formatted(missing));
        }
        capabilities.put(added, info.capabilities());
        return Optional.empty();
    }

    private Result openRegistryTo(MasterAddress added) {
        try {
            registry.moveTo(listen.seenFrom(added).member());
            return new Retry("The master has opened its registry to other masters.");
        } catch (IOException e) {
            return new Rejected(String.valueOf(e.getMessage()));
        }
    }

    private Result setMembers(List<MasterAddress> members, List<MasterAddress> next) {
        try {
            group().setMembers(
                            members.stream().map(MasterAddress::member).toList(),
                            next.stream().map(MasterAddress::member).toList());
            LOG.info("The masters are now {}.", next);
            return new Done();
        } catch (IOException e) {
            LOG.warn("Cannot change the masters to {}: {}", next, e.getMessage());
            return new Retry(
                    "The change did not complete. Check that the masters can reach each other's registry ports (HTTP port + 2).");
        }
    }

    private GroupAdmin group() {
        return registry.group().orElseThrow();
    }
}
