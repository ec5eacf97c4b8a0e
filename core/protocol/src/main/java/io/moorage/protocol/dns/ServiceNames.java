package io.moorage.protocol.dns;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gives each DNS name to one app. Several IDs can map to one name, such as {@code /shop/api} and {@code /api-shop}. The
 * oldest app wins, so that a new app never takes a name that is in use. Of equally old apps, one whose name needed no
 * change wins, because it has no other name; after that, the first ID does. Names omit the domain, and SRV names start
 * with their underscore.
 */
public final class ServiceNames {
    private final Map<String, String> owners = new HashMap<>();

    /** Assigns the names of apps, given the creation time of each absolute ID. */
    public ServiceNames(Map<String, Long> createdAt) {
        createdAt.keySet().stream()
                .collect(Collectors.groupingBy(createdAt::get, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(this::assign);
    }

    private void assign(Collection<String> ids) {
        var wanted = ids.stream()
                .sorted()
                .flatMap(id -> wanted(id).stream().map(name -> new Claim(name, id)))
                .toList();
        wanted.stream().filter(claim -> claim.name.equals(taskName(claim.id))).forEach(this::grant);
        wanted.forEach(this::grant);

        var granted =
                wanted.stream().filter(claim -> owns(claim.id, claim.name)).toList();
        var srv = granted.stream()
                .map(claim -> new Claim(DnsLabels.underscored(claim.name), claim.id))
                .toList();
        srv.stream().filter(claim -> owns(claim.id, claim.name.substring(1))).forEach(this::grant);
        srv.forEach(this::grant);
    }

    private record Claim(String name, String id) {}

    /** Returns the names that an app has unless another app takes them, the usual one first. */
    public static List<String> wanted(String id) {
        return DnsLabels.names(taskName(id));
    }

    /** Returns the ID of the app to which a name or SRV name resolves. */
    public Optional<String> owner(String name) {
        return Optional.ofNullable(owners.get(name));
    }

    public boolean owns(String id, String name) {
        return id.equals(owners.get(name));
    }

    private void grant(Claim claim) {
        owners.putIfAbsent(claim.name, claim.id);
    }

    private static String taskName(String id) {
        return String.join(".", List.of(id.substring(1).split("/", -1)).reversed());
    }
}
