package io.moorage.master.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.api.mesh.MeshStatus;
import io.moorage.engine.command.Command;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MeshAddressesTest {
    private static final MeshRange RANGE = MeshRange.parse("10.213.0.0/24");

    private final Scene scene = new Scene();
    private final MeshAddresses addresses = new MeshAddresses(RANGE);

    @Test
    void shouldOfferAgentsThatStartTogetherDifferentAddressesUntilTheRangeIsFull() {
        var offered = IntStream.range(0, RANGE.capacity())
                .mapToObj(number -> offer("name" + number))
                .toList();
        assertThat(offered).doesNotHaveDuplicates().allMatch(RANGE::isMember);
        assertThat(offer("name7")).isEqualTo(offered.get(7));

        IntStream.range(0, RANGE.capacity()).forEach(number -> join(number, offered.get(number)));

        assertThat(new MeshAddresses(RANGE).offer("name7", scene.state().decided()))
                .isEqualTo(offered.get(7));
        assertThatIllegalArgumentException().isThrownBy(() -> offer("late")).withMessageContaining("All 62 addresses");
    }

    @Test
    void shouldReuseOffersThatNoAgentTook() {
        assertThat(IntStream.range(0, 3 * RANGE.capacity()).mapToObj(number -> offer("name" + number)))
                .allMatch(RANGE::isMember);
    }

    @Test
    void shouldNotSplitTheMeshAfterItsRangeWasChanged() {
        join(0, "10.99.0.1");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> offer("new"))
                .withMessageContaining("Restore the masters' --mesh-range");
    }

    @Test
    void shouldReportBlockedPathsOnlyToConnectedAgentsAndNameThoseOutside() {
        var first = join(0, RANGE.member(0));
        join(1, RANGE.member(1));
        join(2, RANGE.member(2)).closeLink();
        scene.agent("plain");
        var status = new MeshStatus(true, 1_420, 0, 0, List.of(RANGE.member(1), RANGE.member(2)), List.of());

        var mesh = new MeshSummary(scene.state(), id -> Optional.of(status).filter(any -> id.equals(first.id())))
                .describe(Optional.of(RANGE), Optional.empty());

        assertThat(mesh.members().getFirst().problems())
                .containsExactly(
                        "Cannot reach 'host1'. Open UDP port 5053 between the hosts, or set mesh.relay=true on an agent that all hosts can reach.");
        assertThat(mesh.outside()).containsExactly("plain");
    }

    private String offer(String certificate) {
        return addresses.offer(certificate, scene.state().decided());
    }

    private FakeAgent join(int number, String address) {
        var agent = new FakeAgent(scene, "host" + number)
                .shows("name" + number)
                .at(address)
                .register();
        var self = new MeshPeer(address, "%042dA=".formatted(number), 5053, "192.168.0.10", "", "", 0);
        scene.submit(new Command.AgentReportedMesh(agent.id(), agent.session(), self, "", Optional.empty()));
        return agent;
    }
}
