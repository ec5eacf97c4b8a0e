package io.moorage.engine.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import io.moorage.link.MeshRoster;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MeshFeedTest {
    private static final MeshRange RANGE = MeshRange.parse(MeshRange.DEFAULT);
    private static final Duration ROUND = Duration.ofSeconds(1);

    private final Scene scene = new Scene();

    @Tag("full")
    @Tag("simulation")
    @Test
    void shouldSendEachOfAThousandAgentsOnlyTheOneThatJoins() {
        // given
        var agents =
                IntStream.range(0, 1_000).mapToObj(number -> join(number, 0)).toList();
        scene.advance(ROUND);
        assertThat(members(agents.getFirst())).hasSize(1_000);
        agents.forEach(FakeAgent::forgetHeard);

        // when
        var newcomer = join(1_000, 0);
        scene.advance(ROUND);

        // then
        var change = new ToAgent.MeshPeers(false, List.of(peer(1_000, 0)), List.of());
        assertThat(agents)
                .allSatisfy(agent -> assertThat(agent.heard(ToAgent.class)).containsExactly(change));
        assertThat(members(newcomer)).hasSize(1_001);
        assertThat(RecordCodec.cborSize(change)).isLessThan(256);
        System.out.printf(
                "Bytes to each agent: %d; to the new one: %d%n",
                RecordCodec.cborSize(change),
                RecordCodec.cborSize(roster(newcomer).snapshot()));
    }

    @Test
    void shouldSendAfterAFailoverOnlyToAgentsThatMissedAChange() {
        var current = join(0, 0);
        var absent = join(1, 0);
        scene.advance(ROUND);
        absent.closeLink();
        join(2, 0);
        scene.advance(ROUND).takeOver();
        int heard = current.heard(ToAgent.MeshPeers.class).size();

        report(current.register(), peer(0, 0));
        report(absent.register(), peer(1, 0));

        assertThat(current.heard(ToAgent.MeshPeers.class)).hasSize(heard);
        assertThat(members(absent)).containsExactly(peer(0, 0), peer(1, 0), peer(2, 0));
    }

    @Test
    void shouldPassOnANewKeyOfTheSameAgent() {
        var other = join(0, 0);
        var rekeyed = new MeshPeer(RANGE.member(1), key(99), 5053, "192.168.0.10", "", "", 0);

        report(join(1, 0).register(), rekeyed);
        scene.advance(ROUND);

        assertThat(members(other)).containsExactly(peer(0, 0), rekeyed);
    }

    @Test
    void shouldRemoveAGoneAgentAndKeepItsCertificateOut() {
        var other = join(0, 0);
        var gone = join(1, 0);
        scene.advance(ROUND);

        scene.submit(new Command.MarkAgentGone(new Ticket(1), gone.id()));
        var again = join(1, 0);
        scene.advance(ROUND);

        assertThat(members(other)).containsExactly(peer(0, 0));
        assertRejected(again, "was marked gone");
    }

    @Test
    void shouldRemoveAnAgentThatReturnsWithoutTheMesh() {
        var other = join(0, 0);

        join(1, 0).at("192.168.0.10").register();
        scene.advance(ROUND);

        assertThat(members(other)).containsExactly(peer(0, 0));
    }

    @Test
    void shouldRejectAnAddressOrKeyThatIsTakenOrMalformed() {
        var first = join(0, 0);
        var sameAddress = new FakeAgent(scene, "a").at(RANGE.member(0)).register();
        var sameKey = new FakeAgent(scene, "b").at(RANGE.member(1)).register();
        var malformed = new FakeAgent(scene, "c").at(RANGE.member(2)).register();
        var elsewhere = scene.agent("d");

        report(sameAddress, new MeshPeer(RANGE.member(0), key(9), 5053, "10.0.0.1", "", "", 0));
        report(sameKey, new MeshPeer(RANGE.member(1), key(0), 5053, "10.0.0.1", "", "", 0));
        report(malformed, new MeshPeer(RANGE.member(2), "key", 5053, "10.0.0.1", "", "", 0));
        report(elsewhere, peer(3, 0));
        scene.advance(ROUND);

        assertRejected(sameAddress, "the same address or key");
        assertRejected(sameKey, "the same address or key");
        assertRejected(malformed, "malformed");
        assertRejected(elsewhere, "another address");
        assertThat(members(first)).containsExactly(peer(0, 0));
    }

    @Test
    void shouldRejectASecondMemberWithOneCertificateAndAnAddressOutsideTheRange() {
        var first = join(0, 0);
        var twin =
                new FakeAgent(scene, "twin").shows("name0").at(RANGE.member(1)).register();
        var outside = new FakeAgent(scene, "outside").at("10.99.0.1").register();

        report(twin, peer(1, 0));
        report(outside, new MeshPeer("10.99.0.1", key(2), 5053, "10.0.0.1", "", "", 0));
        scene.advance(ROUND);

        assertRejected(twin, "which is a member");
        assertRejected(outside, "not in the masters' range");
        assertThat(members(first)).containsExactly(peer(0, 0));
    }

    @Test
    void shouldNotMakeARentedMachineARelay() {
        var rented = new FakeAgent(scene, "rented")
                .like(MachineAttributes.MACHINE, new Value.Text("m"))
                .at(RANGE.member(0))
                .register();

        report(rented, peer(0, 1));

        assertThat(stored(rented)).contains(peer(0, 0));
    }

    @Test
    void shouldPassTheNumberOfAnUnreachableRelayToOneThatWaits() {
        var lost = join(0, 1);
        join(1, 1);
        var waiting = join(2, 1);
        scene.advance(ROUND);
        assertThat(members(waiting)).map(MeshPeer::relay).containsExactly(1, 2, 0);

        lost.closeLink();
        scene.advance(Duration.ofMinutes(2));
        report(waiting, peer(2, 1));
        scene.advance(ROUND);

        assertThat(members(waiting)).map(MeshPeer::relay).containsExactly(0, 2, 1);
    }

    @Test
    void shouldAdmitAMemberWhileAMasterIsDown() {
        scene.gatedBy(CapabilityGate.among(Set::of));

        assertThat(stored(join(0, 0))).contains(peer(0, 0));
    }

    private FakeAgent join(int number, int relay) {
        var agent = new FakeAgent(scene, "host" + number)
                .shows("name" + number)
                .at(RANGE.member(number))
                .register();
        report(agent, peer(number, relay));
        return agent;
    }

    private void report(FakeAgent agent, MeshPeer self) {
        scene.submit(new Command.AgentReportedMesh(
                agent.id(), agent.session(), self, roster(agent).digest(), Optional.of(RANGE)));
    }

    private Optional<MeshPeer> stored(FakeAgent agent) {
        return scene.state().decided().agent(agent.id()).orElseThrow().mesh();
    }

    private static void assertRejected(FakeAgent agent, String cause) {
        assertThat(agent.heard(ToAgent.Refused.class))
                .singleElement()
                .matches(one -> one.fatal() && one.sentence().contains(cause));
        assertThat(agent.heard(ToAgent.MeshPeers.class)).isEmpty();
    }

    private static List<MeshPeer> members(FakeAgent agent) {
        return roster(agent).snapshot().changed();
    }

    private static MeshRoster roster(FakeAgent agent) {
        var roster = new MeshRoster();
        agent.heard(ToAgent.MeshPeers.class).forEach(roster::apply);
        return roster;
    }

    private static MeshPeer peer(int number, int relay) {
        return new MeshPeer(RANGE.member(number), key(number), 5053, "192.168.0.10", "203.0.113.7", "", relay);
    }

    private static String key(int number) {
        return "%042dA=".formatted(number);
    }
}
