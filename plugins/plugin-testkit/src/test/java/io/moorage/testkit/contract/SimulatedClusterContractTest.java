package io.moorage.testkit.contract;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.Map;

class SimulatedClusterContractTest extends HostContract {
    private final SimulatedCluster cluster = SimulatedCluster.hosting(probe, 1);

    @Override
    AgentId addAgent(String name, Resources resources) {
        var agent = cluster.addAgent(name, resources, Map.of());
        run(5);
        return agent.id();
    }

    @Override
    void request() {
        cluster.post(Probe.PATH, "");
    }

    @Override
    void run(int seconds) {
        cluster.advance(Duration.ofSeconds(seconds));
    }

    @Override
    void fail(TaskId task) {
        cluster.tasks().stream().filter(one -> one.id().equals(task.value())).forEach(one -> cluster.exit(one, 3));
    }

    @Override
    void loseAgent() {
        cluster.agents().getFirst().kill();
        run(1);
        cluster.agents().getFirst().lose();
    }

    @Override
    void returnAgent() {
        cluster.agents().getFirst().comeBack();
    }

    @Override
    void failOver(boolean agentReturns) {
        if (!agentReturns) {
            cluster.agents().getFirst().cutOff();
        }
        cluster.restartMaster();
    }
}
