package io.moorage.plugin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PathPlannerTest {
    private static final MeshRange RANGE = MeshRange.parse(MeshRange.DEFAULT);
    private static final MeshPeer SELF = peer(1, "192.0.2.1", 0);
    private static final MeshPeer FAR = peer(2, "192.0.2.2", 0);
    private static final MeshPeer RELAY = peer(3, "192.0.2.3", 1);
    private static final MeshPeer SECOND_RELAY = peer(4, "192.0.2.4", 2);

    private final PathPlanner planner = new PathPlanner(RANGE, SELF.address(), List.of("198.51.100.1"));

    @Test
    void shouldTryThePublicAddressOfAnotherSiteFirstAndThePrivateOneBehindTheSameNat() {
        planner.follow(List.of(SELF));

        assertThat(planner.endpoints(FAR)).containsExactly("192.0.2.2:5053", "192.168.0.2:5053");
        assertThat(planner.endpoints(peer(5, "192.0.2.1", 0))).containsExactly("192.168.0.5:5053", "192.0.2.1:5053");
    }

    @Test
    void shouldLookForARelayThatKnowsOnlyItsPrivateAddressAtTheMasters() {
        assertThat(planner.endpoints(peer(3, "127.0.0.1", 1))).containsExactly("198.51.100.1:5053", "192.168.0.3:5053");
    }

    @Test
    void shouldNeverSendTheTunnelThroughItself() {
        assertThat(planner.endpoints(peer(2, FAR.address(), 0))).containsExactly("192.168.0.2:5053");
    }

    @Test
    void shouldKeepTheNatOpenToARelayAndLetItSendOnlyFromItsQuarter() {
        planner.follow(List.of(SELF, RELAY));

        assertThat(planner.directChanges(Map.of()))
                .contains(
                        List.of("peer", RELAY.publicKey(), "persistent-keepalive", "25"),
                        List.of(
                                "peer",
                                RELAY.publicKey(),
                                "allowed-ips",
                                "10.213.0.3/32,10.213.128.0/18,10.213.64.3/32"));
    }

    @Test
    void shouldChangeNothingAfterTheAgentRestarts() {
        planner.follow(List.of(SELF, FAR));

        assertThat(planner.directChanges(configured("203.0.113.9:4711", 100))).isEmpty();
        assertThat(planner.relayedRoutes(Set.of(FAR.address()))).containsExactly(FAR.address());
    }

    @Test
    void shouldReplaceAnOldKeyAndRestoreLostAddresses() {
        planner.follow(List.of(SELF, FAR));
        var actual = new HashMap<>(Device.parse(
                "private\tpublic\t5053\toff\n" + FAR.publicKey() + "\t(none)\t192.0.2.2:5053\t(none)\t0\t0\t0\toff\n"));
        actual.put("old", new Device.Entry("", Set.of(FAR.address() + "/32"), false, 0));

        assertThat(planner.directChanges(actual))
                .containsExactly(
                        List.of("peer", "old", "remove"),
                        List.of("peer", FAR.publicKey(), "allowed-ips", "10.213.0.2/32,10.213.64.2/32"));
    }

    @Test
    void shouldRemoveAMemberThatLeftAndIgnoreOneOutsideTheRange() {
        planner.follow(List.of(SELF, new MeshPeer("192.0.2.9", key(9), 5053, "192.0.2.9", "", "", 0)));

        assertThat(planner.directChanges(configured("", 0)))
                .containsExactly(List.of("peer", FAR.publicKey(), "remove"));
        assertThat(planner.relayedChanges(configured("", 0)))
                .containsExactly(List.of("peer", FAR.publicKey(), "remove"));
    }

    @Test
    void shouldLeaveAnEndpointOnlyWhenNothingArrivesFromIt() {
        planner.follow(List.of(SELF, FAR));
        probe(3, probe -> false);
        assertThat(planner.directChanges(configured("203.0.113.9:4711", 100))).isEmpty();

        probe(3, probe -> false);

        assertThat(planner.directChanges(configured("203.0.113.9:4711", 100)))
                .containsExactly(List.of("peer", FAR.publicKey(), "endpoint", "192.0.2.2:5053"));
    }

    @Test
    void shouldSwitchToEachRelayAndBack() {
        planner.follow(List.of(SELF, FAR, RELAY, SECOND_RELAY));
        probe(1, probe -> true);
        probe(2, losing(0));
        assertThat(planner.relayedRoutes(Set.of())).as("after two lost probes").isEmpty();

        probe(1, losing(0));
        assertThat(planner.relayedRoutes(Set.of())).containsExactly(FAR.address());
        assertThat(planner.relayedChanges(Map.of()))
                .contains(List.of("peer", FAR.publicKey(), "endpoint", "10.213.128.2:5054"));

        probe(3, losing(0).and(losing(1)));
        assertThat(planner.relayedChanges(Map.of()))
                .contains(List.of("peer", FAR.publicKey(), "endpoint", "10.213.192.2:5054"));
        assertThat(planner.status(true, 1_420).blocked()).isEmpty();

        probe(3, losing(0).and(losing(1)).and(losing(2)));
        assertThat(planner.status(true, 1_420).blocked()).containsExactly(FAR.address());

        probe(1, probe -> true);
        assertThat(planner.relayedRoutes(Set.of(FAR.address()))).isEmpty();
    }

    @Test
    void shouldAvoidAndReportAPathThatLosesLargePackets() {
        planner.follow(List.of(SELF, FAR, RELAY));

        probe(3, losing(0).or(probe -> !probe.large()));

        assertThat(planner.relayedRoutes(Set.of())).containsExactly(FAR.address());
        assertThat(planner.status(true, 1_420).losingLargePackets()).containsExactly(FAR.address());
    }

    @Test
    void shouldProbeAThousandPeersInTurn() {
        planner.follow(IntStream.rangeClosed(1, 1_001)
                .mapToObj(number -> peer(number, "", 0))
                .toList());

        for (int sweep = 0; sweep < 2; sweep++) {
            var probed = new HashSet<Probe>();
            for (int round = 0; round < 16; round++) {
                var probes = planner.startRound();
                assertThat(probes).hasSize(2 * PathPlanner.PROBED_PER_ROUND_MAX);
                probed.addAll(probes);
                planner.finishRound(Set.copyOf(probes));
            }
            assertThat(probed).hasSize(2_000);
        }
    }

    private void probe(int rounds, Predicate<Probe> arrives) {
        for (int round = 0; round < rounds; round++) {
            planner.finishRound(planner.startRound().stream().filter(arrives).collect(Collectors.toSet()));
        }
    }

    private static Predicate<Probe> losing(int path) {
        return probe -> !probe.address().equals(RANGE.via(path, FAR.address()));
    }

    private static Map<String, Device.Entry> configured(String endpoint, long receivedBytes) {
        return Map.of(
                FAR.publicKey(),
                new Device.Entry(endpoint, Set.of("10.213.0.2/32", "10.213.64.2/32"), false, receivedBytes));
    }

    private static MeshPeer peer(int number, String observedIp, int relay) {
        return new MeshPeer(
                RANGE.member(number - 1), key(number), 5053, "192.168.0." + (number % 250), observedIp, "", relay);
    }

    private static String key(int number) {
        return "%042dA=".formatted(number);
    }
}
