package io.moorage.cli.client;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Access to all masters of one TLS cluster. The cluster is identified by the CA that a master proves in a handshake, and
 * every connection that carries the token accepts only that CA.
 *
 * @param cluster the fingerprint of the CA
 * @param pinned trust in that CA alone
 * @param masters the addresses to try, in order
 * @param reached whether the first of them has just responded
 */
record ClusterLogin(String cluster, Authorities pinned, List<MasterAddress> masters, boolean reached) {
    /** Finds the cluster of the given addresses, or of its other masters if these are down. Sends no token. */
    static Optional<ClusterLogin> find(List<MasterAddress> given, Invocation invocation) {
        var authorities = new Authorities(invocation);
        if (given.isEmpty() || authorities.sockets().isEmpty()) {
            return Optional.empty();
        }
        var known = new KnownClusters(invocation);
        var tls = given.stream().map(MasterAddress::withTls).toList();
        var silent = new SilentMasters(invocation);
        var skipped = silent.addresses();
        var probes = new HashMap<MasterAddress, TlsProbe>();
        Prober once = (address, trust) -> probes.computeIfAbsent(address, absent -> TlsProbe.of(address, trust));
        var login = search(
                tls,
                authorities,
                known,
                (address, trust) ->
                        skipped.contains(address.authority()) ? TlsProbe.SKIPPED : once.probe(address, trust));
        if (probes.values().stream().allMatch(TlsProbe::down)) {
            login = search(tls, authorities, known, once);
        }
        probes.forEach((address, probe) -> silent.record(address, probe.silent()));
        return login;
    }

    private interface Prober {
        TlsProbe probe(MasterAddress address, Authorities trust);
    }

    private static Optional<ClusterLogin> search(
            List<MasterAddress> tls, Authorities authorities, KnownClusters known, Prober prober) {
        boolean allDown = true;
        for (var address : tls) {
            var probe = prober.probe(address, authorities);
            if (probe.cluster().isPresent()) {
                var cluster = probe.cluster().get();
                return Optional.of(new ClusterLogin(
                        cluster, authorities.only(cluster), ordered(address, tls, others(known, cluster)), true));
            }
            allDown &= probe.down();
        }
        // Another server at the address is an error to report, not a reason to use the cluster that was there before.
        return allDown
                ? tls.stream()
                        .flatMap(address -> known.clusterOf(address).stream())
                        .findFirst()
                        .map(cluster ->
                                failOver(cluster, tls, others(known, cluster), authorities.only(cluster), prober))
                : Optional.empty();
    }

    private static ClusterLogin failOver(
            String cluster, List<MasterAddress> down, List<MasterAddress> others, Authorities pinned, Prober prober) {
        var responding = others.stream()
                .filter(address -> !down.contains(address))
                .filter(address -> prober.probe(address, pinned).cluster().isPresent())
                .findFirst();
        return new ClusterLogin(
                cluster, pinned, ordered(responding.orElse(down.getFirst()), others, down), responding.isPresent());
    }

    private static List<MasterAddress> others(KnownClusters known, String cluster) {
        return known.masters(cluster).stream()
                .map(address -> MasterAddress.parse(address, "~/.moor/clusters").withTls())
                .toList();
    }

    private static List<MasterAddress> ordered(
            MasterAddress first, List<MasterAddress> next, List<MasterAddress> last) {
        var all = new LinkedHashSet<>(List.of(first));
        Stream.concat(next.stream(), last.stream()).forEach(all::add);
        return List.copyOf(all);
    }

    /** Updates the list of masters and returns a client for each. */
    List<MasterClient> clients(String from, Invocation invocation) {
        var token = Credential.ofCluster(cluster, masters.getFirst(), reached, invocation);
        var first = new MasterClient(masters.getFirst(), from, token).believing(pinned);
        if (reached) {
            MasterSearch.rememberMembers(first, invocation);
        }
        return ordered(masters.getFirst(), masters, others(new KnownClusters(invocation), cluster)).stream()
                .map(first::at)
                .toList();
    }
}
