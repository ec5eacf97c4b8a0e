package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.link.Capabilities;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests when a full pool excuses an unfinished job. Each machine has 1.5 CPUs, and memory for one task of half a CPU. */
class BatchPartTest {
    @Test
    void shouldNotExcuseAJobWhileEachMachineHasAFreeCpu() {
        assertThat(BatchPart.isPoolTaken(poolThatRuns("run"))).isFalse();
    }

    @Test
    void shouldExcuseAJobWhenExecutorsUseTheRemainingCpu() {
        assertThat(BatchPart.isPoolTaken(poolThatRuns(KeepRunning.IN_EXECUTOR))).isTrue();
    }

    @Test
    void shouldNotExcuseAJobByResourcesThatOnlyTheMasterCountsAsUsed() {
        // given
        var cluster = poolThatRuns(KeepRunning.IN_EXECUTOR);
        var host = cluster.agents().getFirst().host();

        // when: the master does not know yet
        host.end(host.running().getFirst().containerId(), new ExitStatus.Exited(1));

        // then
        assertThat(cluster.master().released().orElseThrow().agents())
                .allMatch(agent -> agent.unused().thousandths(Resources.CPUS) < 1000);
        assertThat(BatchPart.isPoolTaken(cluster)).isFalse();
    }

    private static SimCluster poolThatRuns(String command) {
        var cluster = new SimCluster(1, 0).keepRunning("other", command);
        for (int i = 0; i < PoolPart.MACHINES_MAX; i++) {
            cluster.addAgent(
                    new AgentInfo(
                            PoolPart.POOL + i,
                            "10.0.1." + i,
                            5051,
                            Resources.of(1.5, 100, 100),
                            new TreeMap<>(),
                            "sim",
                            Optional.empty(),
                            Capabilities.AGENT),
                    SimHost::asCommandSays);
        }
        cluster.boot().run(Duration.ofSeconds(3));
        cluster.want("other", PoolPart.MACHINES_MAX);
        cluster.runUntil(
                "each machine runs a task",
                Duration.ofMinutes(1),
                () -> cluster.agents().stream()
                        .allMatch(agent -> agent.runningTasks().size() == 1));
        return cluster;
    }
}
