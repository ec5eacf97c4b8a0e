package io.moorage.cli.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The configured masters of a long-running client, and those that the cluster has reported since. Thread-safe. */
public final class LearnedMasters implements Supplier<List<MasterClient>> {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final List<MasterClient> configured;
    private final Invocation invocation;
    private final String key;
    private List<MasterClient> all;
    private long askedNanos = System.nanoTime() - INTERVAL.toNanos();

    public LearnedMasters(List<MasterClient> configured, Invocation invocation) {
        this.configured = List.copyOf(configured);
        this.invocation = invocation;
        key = configured
                .getFirst()
                .cluster()
                .orElse("http://" + configured.getFirst().address().authority());
        all = with(new KnownClusters(invocation).masters(key));
    }

    @Override
    public synchronized List<MasterClient> get() {
        return all;
    }

    /** Asks a master that has just responded for the members, unless that was done a moment ago. */
    synchronized void learnFrom(MasterClient master) {
        if (System.nanoTime() - askedNanos >= INTERVAL.toNanos()) {
            var members = MasterSearch.members(master);
            askedNanos = System.nanoTime();
            if (!members.isEmpty()) {
                new KnownClusters(invocation).remember(key, master.address(), members);
                all = with(members);
            }
        }
    }

    private List<MasterClient> with(List<String> members) {
        var first = configured.getFirst();
        var clients = new ArrayList<>(configured);
        for (var member : members) {
            if (clients.stream()
                    .noneMatch(client -> client.address().authority().equals(member))) {
                var address = MasterAddress.parse(member, "the list of masters");
                var client = first.at(address);
                // Without a pinned CA, the master proves nothing, so it gets only a token that was given for it.
                clients.add(
                        first.cluster().isPresent()
                                ? client
                                : client.bearing(Credential.of(client.address(), invocation)));
            }
        }
        return List.copyOf(clients);
    }
}
