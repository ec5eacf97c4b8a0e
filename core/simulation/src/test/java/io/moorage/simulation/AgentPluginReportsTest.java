package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentPluginStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentPluginReportsTest {
    @Test
    void shouldReachTheMasterWithoutDisturbingTasks() {
        // given
        var cluster = new SimCluster(1, 1).keepRunning("web", "run").boot();
        var agent = cluster.agents().getFirst();
        cluster.run(Duration.ofSeconds(5));
        cluster.want("web", 2);
        cluster.runUntil("the tasks run", Duration.ofMinutes(1), () -> cluster.running("web") == 2);
        var tasks = List.copyOf(agent.host().running());
        var plugins = List.of(new AgentPluginStatus("gpu", "1", "sha", "resource gpus", true, "Overheated."));

        // when
        agent.report(plugins);
        cluster.run(Duration.ofSeconds(10));

        // then
        var state = cluster.master().released().orElseThrow();
        assertThat(state.decided().agents().values())
                .map(admitted ->
                        state.live().agent(admitted).orElseThrow().info().plugins())
                .containsExactly(plugins);
        assertThat(agent.host().running()).containsExactlyElementsOf(tasks);
    }
}
