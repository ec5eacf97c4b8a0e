package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.engine.TestTier;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How far from fair shares can be at worst: by one offer. */
@Tag("simulation")
class DrfErrorTest {
    private static final int AGENTS = 60;

    private record Member(FakeFramework framework, double weight) {
        private int agents() {
            return framework.offers().size();
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestTier.seeds(3, 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBeOfOneAgentAtMostWhateverTheWeights(long seed) {
        // given
        var random = new Random(seed);
        var scene = new Scene(new DrfAllocator());
        var members = new ArrayList<Member>();
        for (int i = 0; i < 2 + random.nextInt(11); i++) {
            var role = "role" + i;
            double weight = 0.5 + random.nextInt(8) / 2.0;
            scene.submit(new Command.SetWeights(new Ticket(i), Map.of(new Role(role), weight)));
            members.add(new Member(new FakeFramework(scene, role).in(role).subscribe(), weight));
        }

        for (int agents = 1; agents <= AGENTS; agents++) {
            // when
            scene.agent("host" + agents);

            // then
            requireFair(members, agents);
        }
    }

    /** Nobody has more by its weight than another one, but for the agent that it got last. */
    private static void requireFair(List<Member> members, int agents) {
        assertThat(members.stream().mapToInt(Member::agents).sum()).isEqualTo(agents);
        for (var more : members) {
            for (var less : members) {
                assertThat((more.agents() - 1) / more.weight())
                        .as(
                                "%s of %d agents by weight %s, beside %s by %s",
                                more.agents(), agents, more.weight(), less.agents(), less.weight())
                        .isLessThanOrEqualTo(less.agents() / less.weight());
            }
        }
    }
}
