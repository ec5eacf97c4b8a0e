package io.moorage.cli.client;

import io.moorage.zookeeper.LeaderDetector;
import io.moorage.zookeeper.PublishedMaster;
import io.moorage.zookeeper.ZooKeeperAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the master behind a {@code zk://} address. A node is only a hint, because others may be able to write it. */
public final class ZooKeeperLookup {
    /** A command asks for its master many times, and must keep the last one if ZooKeeper fails meanwhile. */
    private static final Map<String, LeaderDetector> DETECTORS = new ConcurrentHashMap<>();

    private ZooKeeperLookup() {}

    /** Parses the address; {@code from} is the flag or variable that holds it. */
    public static ZooKeeperAddress parse(String text, String from) {
        try {
            return ZooKeeperAddress.parse(text);
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Invalid address in %s.".formatted(from),
                    String.valueOf(e.getMessage()),
                    "Example: zk://10.0.0.1:2181,10.0.0.2:2181/mesos");
        }
    }

    /** Returns the address of the published leader. */
    public static MasterAddress leader(String text, String from) {
        var address = parse(text, from);
        PublishedMaster leader;
        try {
            leader = DETECTORS.computeIfAbsent(text, any -> start(address)).await(LeaderDetector.SESSION_TIMEOUT);
        } catch (IOException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new FailedException(
                    ExitCode.UNREACHABLE,
                    "Cannot reach a master.",
                    String.valueOf(e.getMessage()),
                    "Check the address in %s, or specify a master with --master HOST:PORT.".formatted(from));
        }
        var found = MasterAddress.parse(leader.authority(), address.toString());
        return leader.tls() ? found.withTls() : found;
    }

    /** Returns clients of the published cluster. A token goes only to a master that proves a CA of this user. */
    static List<MasterClient> clients(String text, String from, Invocation invocation) {
        var leader = leader(text, from);
        var source = parse(text, from).toString();
        var authorities = new Authorities(invocation);
        if (leader.secure()) {
            // Without a CA of the user's, the runtime's would count, and they certify any host that a node may name.
            var unused = authorities.known();
        } else if (authorities.sockets().isEmpty()
                && Credential.of(leader, invocation).isEmpty()) {
            return List.of(new MasterClient(leader, source, Optional.empty()));
        } else {
            throw withoutTls(leader, source);
        }
        return ClusterLogin.find(List.of(leader), invocation)
                .map(login -> login.clients(source, invocation))
                // The first request then reports why the master is unreachable or not trusted.
                .orElseGet(() -> List.of(
                        new MasterClient(leader, source, Credential.of(leader, invocation)).believing(authorities)));
    }

    static FailedException withoutTls(MasterAddress leader, String source) {
        return FailedException.refused(
                "Cannot use the master %s, which '%s' names.".formatted(leader, source),
                "It has no TLS, but a token is involved or you trust a cluster with TLS, and ZooKeeper may not turn TLS off.",
                "If you trust that master and the network, use --master %s.".formatted(leader.url()));
    }

    private static LeaderDetector start(ZooKeeperAddress address) {
        var detector = new LeaderDetector(address, LeaderDetector.SESSION_TIMEOUT, leader -> {}, problem -> {});
        Runtime.getRuntime().addShutdownHook(new Thread(detector::close, "zookeeper-close"));
        return detector.start();
    }
}
