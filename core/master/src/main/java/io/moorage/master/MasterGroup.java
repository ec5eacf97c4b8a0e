package io.moorage.master;

import io.moorage.api.ClusterId;
import io.moorage.master.membership.Membership;
import io.moorage.master.membership.PeerInfo;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.registry.RaftRegistry;
import io.moorage.registry.RegistryConfig;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The masters of one cluster: one leads while a majority says so, the others send everybody to it.
 *
 * @param places where each answers HTTP, the same list on all of them
 * @param own this master's, one of them
 * @param joining whether {@code places} are masters of a running cluster that this master is to be added to
 */
public record MasterGroup(List<MasterAddress> places, MasterAddress own, boolean joining) {

    /** The members with which a new cluster starts. */
    public MasterGroup(List<MasterAddress> places, MasterAddress own) {
        this(places, own, false);
    }

    public MasterGroup {
        places = List.copyOf(places);
        if (new HashSet<>(places).size() < places.size()) {
            throw new IllegalArgumentException("The list of masters contains a duplicate: %s.".formatted(places));
        }
        if (!joining && (places.size() % 2 == 0 || places.size() > Membership.MASTERS_MAX || places.size() == 1)) {
            throw new IllegalArgumentException(
                    "A cluster must have 3, 5 or 7 masters; got %d: %s. Writes need a majority, so an even number adds no fault tolerance."
                            .formatted(places.size(), places));
        }
        if (!joining && !places.contains(own)) {
            throw new IllegalArgumentException("Master %s is not in the list of masters %s.".formatted(own, places));
        }
    }

    /**
     * Finds out which of them this master is: the one with its port, at its address.
     *
     * @throws IllegalArgumentException with a sentence if it is none of them, or more than one
     */
    public static MasterGroup of(List<MasterAddress> places, HttpConfig http) throws IOException {
        var here = new HashSet<MasterAddress>();
        for (var place : places) {
            if (place.port() == http.port() && isAt(place.host(), http)) {
                here.add(place);
            }
        }
        if (here.size() != 1) {
            throw new IllegalArgumentException(
                    "This master listens on %s:%d, which matches %s of the masters %s. Give every master the same list, with the address and port at which the others can reach each one."
                            .formatted(http.host(), http.port(), here.isEmpty() ? "none" : "more than one", places));
        }
        return new MasterGroup(places, here.iterator().next());
    }

    private static boolean isAt(String host, HttpConfig http) throws IOException {
        var listens = InetAddress.getByName(http.host());
        try {
            var address = InetAddress.getByName(host);
            return listens.isAnyLocalAddress()
                    ? NetworkInterface.getByInetAddress(address) != null
                    : listens.equals(address);
        } catch (UnknownHostException e) {
            return false; // another one, whose name is not known yet
        }
    }

    /** How many of them have to agree. */
    public int quorum() {
        return places.size() / 2 + 1;
    }

    /** The registry's configuration. A master without data first asks the others whether the cluster already exists. */
    RegistryConfig registry(Path dir, Optional<MasterTrust> trust) throws IOException {
        var existing = RaftRegistry.hasMembers(dir)
                ? Optional.<PeerInfo>empty()
                : PeerInfo.discover(
                        places.stream().filter(place -> !place.equals(own)).toList(), trust, joining);
        var id = existing.map(PeerInfo::clusterId);
        var members = existing.map(PeerInfo::members).orElse(joining ? List.of() : places);
        return members.contains(own)
                ? RegistryConfig.among(
                        dir,
                        own.member().name(),
                        members.stream().map(MasterAddress::member).toList(),
                        id.orElseGet(() -> clusterId(trust.map(MasterTrust::secret))))
                : RegistryConfig.joining(dir, own.member(), id);
    }

    /** The masters have to agree on it before they can talk, so it follows from what all of them know. */
    private ClusterId clusterId(Optional<ClusterSecret> secret) {
        var known = secret.map(held -> held.derive("cluster id"))
                .orElseGet(() -> places.stream()
                        .map(MasterAddress::toString)
                        .sorted()
                        .collect(Collectors.joining(","))
                        .getBytes(StandardCharsets.UTF_8));
        return new ClusterId(UUID.nameUUIDFromBytes(known).toString());
    }
}
