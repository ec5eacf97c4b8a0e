package io.moorage.cli.client;

import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The masters of the clusters that this user has reached, in {@code ~/.moor/clusters}. Each line has a cluster's key and
 * its addresses. The key is the fingerprint of the CA or, without TLS, the URL that the user gave. The file is a cache:
 * an address in it proves nothing, and errors in reading or writing it are ignored.
 */
record KnownClusters(Invocation invocation) {
    private static final String TITLE = "moorage-clusters 1";
    /** Former masters and aliases are kept behind the members, so that an old MOOR_MASTER still finds its cluster. */
    private static final int ADDRESSES_MAX = 16;

    /** Returns the cluster's addresses as {@code HOST:PORT}. */
    List<String> masters(String cluster) {
        return read().getOrDefault(cluster, List.of());
    }

    /** Returns the CA of the TLS cluster that lists the address, unless several do. */
    Optional<String> clusterOf(MasterAddress address) {
        var clusters = secured()
                .filter(entry -> entry.getValue().contains(address.authority()))
                .toList();
        return clusters.size() == 1 ? Optional.of(clusters.getFirst().getKey()) : Optional.empty();
    }

    boolean hasLocalTlsCluster() {
        return secured()
                .flatMap(entry -> entry.getValue().stream())
                .anyMatch(address -> address.matches("(127\\.[0-9.]+|localhost|\\[::1]):\\d+"));
    }

    /** Records the members that a master reported. That master's own address is removed from other clusters. */
    void remember(String cluster, MasterAddress source, List<String> members) {
        var before = read();
        var after = new LinkedHashMap<>(before);
        after.replaceAll((other, addresses) -> addresses.stream()
                .filter(address -> other.equals(cluster) || !address.equals(source.authority()))
                .toList());
        after.put(
                cluster,
                Stream.of(members, List.of(source.authority()), before.getOrDefault(cluster, List.of()))
                        .flatMap(List::stream)
                        .distinct()
                        .limit(ADDRESSES_MAX)
                        .toList());
        after.values().removeIf(List::isEmpty);
        if (!after.equals(before)) {
            write(after);
        }
    }

    private Stream<Map.Entry<String, List<String>>> secured() {
        return read().entrySet().stream().filter(entry -> !entry.getKey().startsWith("http://"));
    }

    private Map<String, List<String>> read() {
        var clusters = new LinkedHashMap<String, List<String>>();
        try {
            var lines = Files.readAllLines(file());
            if (lines.indexOf(TITLE) == 0) {
                for (var line : lines.subList(1, lines.size())) {
                    var words = line.split(" ", -1);
                    clusters.put(
                            words[0],
                            Stream.of(words)
                                    .skip(1)
                                    .filter(MasterAddress::isAuthority)
                                    .toList());
                }
            }
            return clusters;
        } catch (IOException absent) {
            return Map.of();
        }
    }

    private void write(Map<String, List<String>> clusters) {
        var lines = new ArrayList<>(List.of(TITLE));
        clusters.forEach((cluster, addresses) -> lines.add(cluster + " " + String.join(" ", addresses)));
        try {
            Files.createDirectories(invocation.moorHome());
            var fresh = Files.write(Files.createTempFile(invocation.moorHome(), "clusters", ".new"), lines);
            DiskFiles.replaceWith(fresh, file());
        } catch (IOException readOnlyHome) {
            // Commands work without the cache; they only cannot fail over to masters that they were not given.
        }
    }

    private Path file() {
        return invocation.moorHome().resolve("clusters");
    }
}
