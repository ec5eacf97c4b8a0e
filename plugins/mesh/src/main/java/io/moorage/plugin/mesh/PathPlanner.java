package io.moorage.plugin.mesh;

import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.api.mesh.MeshStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides what to probe, and how WireGuard's peers and the routes must change. It has no effects. Not thread-safe. */
final class PathPlanner {
    static final int PROBED_PER_ROUND_MAX = 64;

    /** Keeps the NAT's mapping to a relay while the agent is stopped. */
    private static final String KEEPALIVE_SECONDS = "25";

    private final MeshRange range;
    private final String address;
    private final List<String> masterIps;
    private final Map<String, PeerPaths> byAddress = new TreeMap<>();
    private final Map<PeerPaths, List<Integer>> probed = new LinkedHashMap<>();
    private Optional<MeshPeer> self = Optional.empty();
    private long round;

    PathPlanner(MeshRange range, String address, List<String> masterIps) {
        this.range = range;
        this.address = address;
        this.masterIps = masterIps;
    }

    /** Replaces the members. One whose description is unchanged keeps its paths. */
    void follow(List<MeshPeer> members) {
        var before = new TreeMap<>(byAddress);
        byAddress.clear();
        self = Optional.empty();
        for (var peer : members) {
            var known = before.get(peer.address());
            if (known != null && known.peer.equals(peer)) {
                byAddress.put(peer.address(), known);
            } else if (peer.address().equals(address)) {
                self = Optional.of(peer);
            } else if (peer.problem().isEmpty() && range.isMember(peer.address())) {
                byAddress.put(peer.address(), new PeerPaths(peer));
            }
        }
    }

    /** Returns the changes to the interface that leads to the peers directly, and to the relays. */
    List<List<String>> directChanges(Map<String, Device.Entry> actual) {
        var changes = removals(actual);
        for (var paths : byAddress.values()) {
            var peer = paths.peer;
            var entry = Optional.ofNullable(actual.get(peer.publicKey()));
            add(changes, peer, entry, allowedIps(peer), paths.nextEndpoint(entry, endpoints(peer)));
            if (entry.map(Device.Entry::keepalive).orElse(false) != (peer.relay() > 0)) {
                changes.add(List.of(
                        "peer",
                        peer.publicKey(),
                        "persistent-keepalive",
                        peer.relay() > 0 ? KEEPALIVE_SECONDS : "off"));
            }
        }
        return changes;
    }

    /** A relay may send from the addresses of its quarter, but never from one that tasks use. */
    private Set<String> allowedIps(MeshPeer peer) {
        var allowed =
                new TreeSet<>(List.of(peer.address() + "/32", range.via(PeerPaths.DIRECT, peer.address()) + "/32"));
        if (peer.relay() > 0) {
            allowed.add(range.allVia(peer.relay()));
        }
        self.filter(own -> own.relay() > 0)
                .ifPresent(own -> allowed.add(range.via(own.relay(), peer.address()) + "/32"));
        return allowed;
    }

    /** Returns where a peer may be reached, the most likely place first. Relays usually run on the masters' hosts. */
    List<String> endpoints(MeshPeer peer) {
        boolean sameSite =
                self.filter(own -> own.observedIp().equals(peer.observedIp())).isPresent();
        var port = ":" + peer.port();
        return Stream.of(
                        Stream.of(peer.localIp() + port).filter(local -> sameSite),
                        Stream.of(peer.endpoint()),
                        masterIps.stream()
                                .filter(ip -> peer.relay() > 0 && !hasMasterIp(peer))
                                .map(ip -> ip + port),
                        Stream.of(peer.observedIp() + port, peer.localIp() + port))
                .flatMap(some -> some)
                .filter(endpoint -> MeshPeer.isEndpoint(endpoint)
                        && !endpoint.startsWith("127.")
                        && !range.contains(endpoint.substring(0, endpoint.indexOf(':'))))
                .distinct()
                .toList();
    }

    private boolean hasMasterIp(MeshPeer peer) {
        return masterIps.contains(peer.observedIp()) || masterIps.contains(peer.localIp());
    }

    /** Returns the changes to the interface whose packets the relays carry. It knows every peer, because any may choose it. */
    List<List<String>> relayedChanges(Map<String, Device.Entry> actual) {
        var changes = removals(actual);
        for (var paths : byAddress.values()) {
            var peer = paths.peer;
            var endpoint = paths.best()
                    .filter(path -> path != PeerPaths.DIRECT)
                    .map(relay -> range.via(relay, peer.address()) + ":" + (peer.port() + 1));
            add(
                    changes,
                    peer,
                    Optional.ofNullable(actual.get(peer.publicKey())),
                    Set.of(peer.address() + "/32"),
                    endpoint);
        }
        return changes;
    }

    /** Returns the members to route through a relay. One without a working path keeps its route, as after the agent's restart. */
    Set<String> relayedRoutes(Set<String> actual) {
        return new TreeSet<>(addresses(paths ->
                paths.best().map(path -> path != PeerPaths.DIRECT).orElse(actual.contains(paths.peer.address()))));
    }

    /** Returns the probes of the next round. */
    List<Probe> startRound() {
        round++;
        probed.clear();
        var relays = byAddress.values().stream()
                .map(paths -> paths.peer.relay())
                .filter(relay -> relay > 0)
                .toList();
        var chosen = byAddress.values().stream()
                .sorted(Comparator.comparingLong(PeerPaths::probeOrder))
                .limit(PROBED_PER_ROUND_MAX)
                .toList();
        var probes = new ArrayList<Probe>();
        for (var paths : chosen) {
            var numbers = paths.startRound(round, relays);
            probed.put(paths, numbers);
            numbers.forEach(path -> probes.addAll(List.of(probe(paths, path, false), probe(paths, path, true))));
        }
        return probes;
    }

    void finishRound(Set<Probe> responded) {
        probed.forEach((paths, numbers) -> numbers.forEach(path -> paths.record(
                path, responded.contains(probe(paths, path, false)), responded.contains(probe(paths, path, true)))));
    }

    MeshStatus status(boolean kernel, int mtu) {
        return new MeshStatus(
                kernel,
                mtu,
                addresses(paths -> paths.best()
                                .filter(path -> path == PeerPaths.DIRECT)
                                .isPresent())
                        .size(),
                addresses(paths -> paths.best()
                                .filter(path -> path != PeerPaths.DIRECT)
                                .isPresent())
                        .size(),
                addresses(PeerPaths::blocked),
                addresses(PeerPaths::losesLargePackets));
    }

    private Probe probe(PeerPaths paths, int path, boolean large) {
        return new Probe(range.via(path, paths.peer.address()), large);
    }

    private List<String> addresses(Predicate<PeerPaths> test) {
        return byAddress.values().stream()
                .filter(test)
                .map(paths -> paths.peer.address())
                .toList();
    }

    private List<List<String>> removals(Map<String, Device.Entry> actual) {
        var unknown = new TreeSet<>(actual.keySet());
        byAddress.values().forEach(paths -> unknown.remove(paths.peer.publicKey()));
        var changes = new ArrayList<List<String>>();
        unknown.forEach(key -> changes.add(List.of("peer", key, "remove")));
        return changes;
    }

    private static void add(
            List<List<String>> changes,
            MeshPeer peer,
            Optional<Device.Entry> entry,
            Set<String> allowedIps,
            Optional<String> endpoint) {
        if (!entry.map(Device.Entry::allowedIps).equals(Optional.of(allowedIps))) {
            changes.add(List.of("peer", peer.publicKey(), "allowed-ips", String.join(",", allowedIps)));
        }
        endpoint.filter(wanted -> !entry.map(Device.Entry::endpoint).equals(Optional.of(wanted)))
                .ifPresent(wanted -> changes.add(List.of("peer", peer.publicKey(), "endpoint", wanted)));
    }
}
