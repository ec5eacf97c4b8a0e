package io.moorage.testkit.contract;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.util.Map;

class SchedulerHostContractTest extends HostContract {
    private final SchedulerHost host = new SchedulerHost(probe, 1);

    SchedulerHostContractTest() {
        host.allowHeldOffers();
        host.strictOffers();
    }

    @Override
    AgentId addAgent(String name, Resources resources) {
        return host.addAgent(name, resources, Map.of());
    }

    @Override
    void request() {
        host.request("POST", Probe.PATH, "");
    }

    @Override
    void run(int seconds) {
        host.settle(seconds);
    }

    @Override
    void fail(TaskId task) {
        host.update(task, TaskState.TASK_FAILED);
    }

    @Override
    void loseAgent() {
        host.agentDown(host.agentIds().getFirst());
    }

    @Override
    void returnAgent() {
        host.agentUp(host.agentIds().getFirst());
    }

    @Override
    void failOver(boolean agentReturns) {
        if (agentReturns) {
            host.restart();
        } else {
            host.restartQuietly();
        }
    }
}
