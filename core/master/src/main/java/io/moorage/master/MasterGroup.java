package io.moorage.master;

import io.moorage.api.ClusterId;
import io.moorage.master.http.HttpConfig;
import io.moorage.registry.RegistryConfig;
import io.moorage.registry.RegistryConfig.Member;
import io.moorage.trust.ClusterSecret;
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
 */
public record MasterGroup(List<Place> places, Place own) {
    /** Between the port of a master's HTTP and that of its registry. */
    private static final int REGISTRY_PORT_DISTANCE = MasterConfig.REGISTRY_PORT - MasterConfig.PORT;

    private static final int MASTERS_MAX = 7;

    /** {@code HOST:PORT}, as the other masters and clients reach it. */
    public record Place(String host, int port) {
        int registryPort() {
            return port + REGISTRY_PORT_DISTANCE;
        }

        /** In the registry, whose names stand in names of JMX. */
        String member() {
            return toString().replace(':', '_');
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    public MasterGroup {
        places = List.copyOf(places);
        if (new HashSet<>(places).size() < places.size()) {
            throw new IllegalArgumentException("The list of masters contains a duplicate: %s.".formatted(places));
        }
        if (places.size() % 2 == 0 || places.size() > MASTERS_MAX || places.size() == 1) {
            throw new IllegalArgumentException(
                    "A cluster must have 3, 5 or 7 masters; got %d: %s. Writes need a majority, so an even number adds no fault tolerance."
                            .formatted(places.size(), places));
        }
        if (!places.contains(own)) {
            throw new IllegalArgumentException("Master %s is not in the list of masters %s.".formatted(own, places));
        }
    }

    /**
     * Finds out which of them this master is: the one with its port, at its address.
     *
     * @throws IllegalArgumentException with a sentence if it is none of them, or more than one
     */
    public static MasterGroup of(List<Place> places, HttpConfig http) throws IOException {
        var here = new HashSet<Place>();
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

    /** Where that member of the registry is, unless it is this master. */
    Optional<Place> other(String member) {
        return places.stream()
                .filter(place -> !place.equals(own) && place.member().equals(member))
                .findFirst();
    }

    /** The registry that they share. */
    RegistryConfig registry(Path dir, Optional<ClusterSecret> secret) {
        return RegistryConfig.among(
                dir,
                own.member(),
                places.stream()
                        .map(place -> new Member(place.member(), place.host(), place.registryPort()))
                        .toList(),
                clusterId(secret));
    }

    /** The masters have to agree on it before they can talk, so it follows from what all of them know. */
    private ClusterId clusterId(Optional<ClusterSecret> secret) {
        var known = secret.map(held -> held.derive("cluster id"))
                .orElseGet(() -> places.stream()
                        .map(Place::toString)
                        .sorted()
                        .collect(Collectors.joining(","))
                        .getBytes(StandardCharsets.UTF_8));
        return new ClusterId(UUID.nameUUIDFromBytes(known).toString());
    }
}
