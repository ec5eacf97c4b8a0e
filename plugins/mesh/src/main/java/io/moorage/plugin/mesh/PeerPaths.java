package io.moorage.plugin.mesh;

import io.moorage.api.mesh.MeshPeer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The paths to one peer, and the search for an endpoint at which it responds. A path is a relay's number, or {@link #DIRECT}. */
final class PeerPaths {
    static final int DIRECT = 0;

    /** The rounds that each endpoint gets. WireGuard repeats a handshake after five seconds. */
    static final int ROUNDS_PER_ENDPOINT = 3;

    final MeshPeer peer;
    private final PathHealth direct = new PathHealth();
    private final NavigableMap<Integer, PathHealth> paths = new TreeMap<>(Map.of(DIRECT, direct));
    private long probedInRound;
    private long receivedBytes;
    private int silentRounds;
    private int attempts;

    PeerPaths(MeshPeer peer) {
        this.peer = peer;
    }

    /** Returns the paths to probe in this round. Relays are left alone while the direct path is flawless. */
    List<Integer> startRound(long round, Collection<Integer> relays) {
        probedInRound = round;
        var wanted = relays.stream()
                .filter(relay -> relay != peer.relay() && !direct.flawless())
                .toList();
        paths.keySet().removeIf(path -> path != DIRECT && !wanted.contains(path));
        wanted.forEach(relay -> paths.computeIfAbsent(relay, first -> new PathHealth()));
        return List.copyOf(paths.keySet());
    }

    void record(int path, boolean small, boolean large) {
        paths.computeIfAbsent(path, first -> new PathHealth()).record(small, large);
        if (path == DIRECT) {
            silentRounds = small || large ? 0 : silentRounds + 1;
        }
    }

    /** Returns the endpoint to try next, if it is time to. One from which packets arrive stays, because WireGuard learned it. */
    Optional<String> nextEndpoint(Optional<Device.Entry> entry, List<String> candidates) {
        long received = entry.map(Device.Entry::receivedBytes).orElse(0L);
        silentRounds = received > receivedBytes ? 0 : silentRounds;
        receivedBytes = received;
        boolean hasOne = entry.filter(known -> !known.endpoint().isEmpty()).isPresent();
        if (candidates.isEmpty() || (hasOne && silentRounds < ROUNDS_PER_ENDPOINT)) {
            return Optional.empty();
        }
        silentRounds = 0;
        return Optional.of(candidates.get(Math.floorMod(attempts++, candidates.size())));
    }

    /** Returns the working path with the lowest number. One that carries large packets beats one that does not. */
    Optional<Integer> best() {
        return paths.entrySet().stream()
                .filter(path -> path.getValue().works())
                .min(Comparator.comparing((Map.Entry<Integer, PathHealth> path) ->
                                path.getValue().losesLargePackets())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey);
    }

    /** Every other path depends on the direct one to a relay. */
    boolean blocked() {
        return peer.relay() > 0 ? direct.broken() : paths.values().stream().allMatch(PathHealth::broken);
    }

    boolean losesLargePackets() {
        return direct.works()
                ? direct.losesLargePackets()
                : best().map(paths::get).filter(PathHealth::losesLargePackets).isPresent();
    }

    /** Returns a number that is lowest for the peer that needs a probe most. */
    long probeOrder() {
        boolean urgent =
                peer.relay() > 0 || best().map(paths::get).orElse(direct).undecided();
        return urgent ? probedInRound - Integer.MAX_VALUE : probedInRound;
    }
}
