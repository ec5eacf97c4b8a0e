package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.RuntimeStatus;
import io.moorage.api.demand.AgentChoice;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member of a gang costs the whole gang. */
class GangCostTest {
    private final Pool pool = new Pool(2, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(3)));
    private final Team holder = pool.team("ml");

    private List<String> preempted() {
        return pool.agents().stream()
                .flatMap(agent -> agent.heard(ToAgent.Kill.class).stream())
                .map(kill -> kill.taskId().value().replaceFirst("\\..*", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"a, z", "z, a"})
    void shouldPreemptASingleTaskWhateverTheNames(String single, String gang) {
        pool.priority("ml", 0, true);
        holder.submit(gang, 1, 6).together();
        holder.submit(single, 1, 2);
        pool.run(2);

        var web = pool.team("web");
        web.submit("web", 1, 1);
        pool.run(10);

        assertThat(preempted()).containsExactly(single);
        assertThat(web.cpus()).isEqualTo(1);
    }

    @Test
    void shouldSpareAGangWhoseLossWouldBreakItsGuarantee() {
        pool.priority("ml", 0, true);
        pool.guarantee("ml", 4);
        holder.submit("gang", 1, 8).together();
        pool.run(2);

        pool.team("web").submit("web", 1, 1);
        pool.run(10);

        assertThat(preempted()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void shouldPreemptNothingOnAnAgentThatCannotProtectTheWork(boolean protect, int victims) {
        pool.priority("ml", 0, true);
        holder.submit("single", 1, 8);
        pool.run(2);
        pool.scene().protectServices(protect);

        var any = AgentChoice.ANY;
        pool.team("web")
                .submit("web", 1, 1)
                .on(new AgentChoice(
                        any.constraints(),
                        any.only(),
                        any.except(),
                        any.tasksPerAgentMax(),
                        List.of(RuntimeStatus.PROCESS)));
        pool.run(10);

        assertThat(preempted()).hasSize(victims);
    }
}
