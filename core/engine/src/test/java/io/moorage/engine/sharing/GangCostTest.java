package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskState;
import io.moorage.api.demand.AgentChoice;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.scene.Team;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cost of a victim is the work that it loses. A member of a gang costs the whole gang. */
class GangCostTest {
    private final Pool pool = new Pool(2, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(3)));
    private final Team holder = pool.team("ml");

    private List<String> preempted() {
        return preempted(pool);
    }

    private static List<String> preempted(Pool pool) {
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

    @ParameterizedTest
    @CsvSource({"a, z, 1, 1", "z, a, 1, 1", "a, z, 2, 4", "z, a, 2, 4"})
    void shouldPreemptTheTaskThatLosesTheLeastWork(String old, String young, int agents, int cpus) {
        assertYoungIsPreempted(old, young, agents, cpus);
    }

    @Test
    @Tag("system")
    void shouldFindTheCheapestTaskAmongMoreAgentsThanItCompares() {
        assertYoungIsPreempted("a", "z", 102, 4);
    }

    /** Old tasks fill all agents but for the room of one young task. */
    private static void assertYoungIsPreempted(String old, String young, int agents, int cpus) {
        var large = new Pool(agents, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(3)));
        large.priority("ml", 0, true);
        var team = large.team("ml");
        team.submit(old, cpus, agents * 4 / cpus - 1);
        large.run(2);
        team.submit(young, cpus, 1);
        large.run(2);
        // A later status, such as a health check's, does not make a task young.
        large.agents()
                .forEach(agent -> List.copyOf(
                                large.scene().live(agent.id()).tasks().keySet())
                        .stream()
                        .filter(key -> key.taskId().value().startsWith(old))
                        .forEach(key -> agent.says(key.frameworkId(), key.taskId(), TaskState.TASK_RUNNING)));
        large.team("web").submit("web", 1, 1);

        large.run(5);

        assertThat(preempted(large)).containsExactly(young);
    }

    @Test
    void shouldKeepATasksStartThroughAFailover() {
        holder.submit("old", 1, 1);
        pool.run(2);
        var agent = pool.agents().stream()
                .filter(one -> !one.held().isEmpty())
                .findFirst()
                .orElseThrow();
        agent.held()
                .replaceAll((key, task) -> new ToMaster.ReportedTask(
                        task.frameworkId(),
                        task.task(),
                        task.state(),
                        task.role(),
                        task.status(),
                        Optional.of(Scene.BEGIN)));

        pool.scene().takeOver();
        agent.register();

        assertThat(pool.scene().live(agent.id()).tasks().values())
                .map(task -> task.runMillis(pool.scene().now()))
                .containsExactly(2_000L);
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
