package io.moorage.plugin.mesh;

import io.moorage.api.mesh.MeshNetwork;
import io.moorage.api.mesh.MeshPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The thread that keeps the host's network in line with the members, and probes the paths to them. */
final class MeshLoop {
    /** Two probes take two of the peer's responses, of which it has one a second. */
    private static final Duration ROUND = Duration.ofSeconds(2);

    /** How often addresses, routes and rules are restored, which another program may have removed. */
    private static final int REPAIR_ROUNDS = 15;

    private final MeshNetwork.Membership membership;
    private final HostNetwork host;
    private final MeshPeer self;
    private final String privateKey;
    private final int mtu;
    private final PathPlanner planner;
    private final Thread thread = Thread.ofPlatform().name("mesh").daemon().unstarted(this::run);
    private volatile Optional<String> failure = Optional.empty();
    private Set<String> relayedRoutes = Set.of();

    MeshLoop(MeshNetwork.Membership membership, MeshPeer self, String privateKey, int mtu) {
        this.membership = membership;
        this.self = self;
        this.privateKey = privateKey;
        this.mtu = mtu;
        host = new HostNetwork(membership.range(), self.address(), self.port(), mtu, self.relay() > 0);
        planner = new PathPlanner(membership.range(), self.address(), membership.masterIps());
    }

    /** Returns when the host has its address. */
    void start() throws IOException {
        host.requireFreeRange();
        repair();
        report();
        thread.start();
    }

    Optional<String> failure() {
        return failure;
    }

    /** Leaves the network to the tasks, unless the agent is gone. */
    void stop() throws InterruptedException {
        thread.interrupt();
        thread.join();
        if (membership.gone()) {
            host.remove();
        }
    }

    private void run() {
        try {
            for (long round = 1; ; round++) {
                try {
                    if (failure.isPresent() || round % REPAIR_ROUNDS == 0) {
                        repair();
                    }
                    apply();
                    report();
                    failure = Optional.empty();
                    planner.finishRound(Probe.exchange(planner.startRound(), mtu, ROUND));
                } catch (IOException | RuntimeException e) {
                    failure = Optional.of(String.valueOf(e.getMessage()));
                    Thread.sleep(ROUND);
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void repair() throws IOException {
        host.configure(privateKey, self.publicKey());
        relayedRoutes = host.relayedRoutes();
    }

    private void apply() throws IOException {
        var members = membership.peers();
        var direct = host.direct.peers();
        var relayed = host.relayed.peers();
        // Until the members are known, the peers of the agent's previous run stay.
        if (!members.isEmpty()) {
            planner.follow(members);
            host.direct.change(planner.directChanges(direct));
            host.relayed.change(planner.relayedChanges(relayed));
            var routes = planner.relayedRoutes(relayedRoutes);
            host.route(relayedRoutes, routes);
            relayedRoutes = routes;
        }
    }

    private void report() {
        membership.report(self, planner.status(host.direct.inKernel(), mtu));
    }
}
