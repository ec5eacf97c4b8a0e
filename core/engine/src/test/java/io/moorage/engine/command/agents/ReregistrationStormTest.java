package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.AdmittedAgent.Standing;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A new leader that needs longer than the timeout to register all agents. */
class ReregistrationStormTest {
    private final Scene scene = new Scene();
    private final List<FakeAgent> agents =
            IntStream.range(0, 160).mapToObj(i -> scene.agent("host" + i)).toList();

    @Test
    void shouldWaitForManyAgentsOnlyWhileOthersKeepRegistering() {
        scene.takeOver();
        scene.advance(Duration.ofSeconds(70));

        for (int from = 0; from < 40; from += 10) {
            agents.subList(from, from + 10).forEach(FakeAgent::register);
            scene.advance(Duration.ofSeconds(15));
            assertThat(unreachable()).isZero();
        }

        scene.advance(Duration.ofSeconds(15));
        assertThat(unreachable()).isEqualTo(120);
    }

    @Test
    void shouldNotWaitLongerForAFewAgents() {
        scene.takeOver();
        agents.subList(0, 150).forEach(FakeAgent::register);

        scene.advance(Duration.ofSeconds(75));

        assertThat(unreachable()).isEqualTo(10);
    }

    private long unreachable() {
        return scene.state().decided().agents().values().stream()
                .filter(agent -> agent.standing() == Standing.UNREACHABLE)
                .count();
    }
}
