package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshStatus;
import io.moorage.engine.TestTier;
import io.moorage.engine.command.Command;
import io.moorage.link.MeshRoster;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The members of the mesh on their way between the agents. */
@Tag("simulation")
class MeshWorldsTest {
    static IntStream seeds() {
        return IntStream.rangeClosed(1, TestTier.seeds(2, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldEndWithTheLastKeysAndWithoutAGoneAgentAfterFaults(int seed) {
        // given
        var cluster = new SimCluster(seed, 4);
        var members = cluster.agents().stream().map(Member::new).toList();
        members.forEach(member -> member.agent.attach(member));
        cluster.boot().run(Duration.ofSeconds(10));

        // when
        var weather = new Weather(cluster);
        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(30));
        for (int round = 0; round < 20; round++) {
            members.get(cluster.world().below(members.size())).changeKey();
            cluster.run(Duration.ofSeconds(3));
        }
        weather.calm();
        cluster.heal();
        cluster.run(Duration.ofSeconds(400));
        var gone = members.getLast().agent.image().agentId().orElseThrow();
        cluster.master().operate(ticket -> new Command.MarkAgentGone(ticket, gone), () -> {});
        cluster.run(Duration.ofSeconds(30));

        // then
        var staying = members.subList(0, 3);
        assertThat(staying).allMatch(Member::hasFirstId);
        assertThat(staying)
                .allSatisfy(member -> assertThat(member.roster.snapshot().changed())
                        .isEqualTo(staying.stream().map(Member::self).toList()));
    }

    /** Reports as an agent's mesh does, after each registration and change. */
    private static final class Member implements SimAgent.Attachment {
        private final SimAgent agent;
        private final MeshRoster roster = new MeshRoster();
        private Optional<AgentId> firstId = Optional.empty();
        private int keys;
        private boolean registered;

        Member(SimAgent agent) {
            this.agent = agent;
        }

        MeshPeer self() {
            var key = "%s%037dA=".formatted(agent.name(), keys);
            return new MeshPeer(agent.info().ip(), key, 5053, "192.168.0.10", "", "", 0);
        }

        /** A simulated host returns after it was marked gone, with an empty disk but the old certificate. */
        boolean hasFirstId() {
            return agent.image().agentId().equals(firstId);
        }

        void changeKey() {
            keys++;
            report();
        }

        private void report() {
            if (registered && agent.up() && hasFirstId()) {
                agent.sendDirectly(new ToMaster.MeshReport(
                        self(), roster.digest(), new MeshStatus(true, 1_420, 0, 0, List.of(), List.of())));
            }
        }

        @Override
        public void received(ToAgent message) {
            if (message instanceof ToAgent.MeshPeers peers) {
                roster.apply(peers);
            } else if (message instanceof ToAgent.Registered admitted) {
                firstId = firstId.or(() -> Optional.of(admitted.agentId()));
                registered = true;
                report();
            }
        }

        @Override
        public void started() {
            registered = false;
        }

        @Override
        public void disconnected() {
            registered = false;
        }

        @Override
        public Optional<String> obstacle(ContainerConfig config) {
            return Optional.empty();
        }
    }
}
