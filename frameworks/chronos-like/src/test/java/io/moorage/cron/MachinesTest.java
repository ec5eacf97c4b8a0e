package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MachinesTest extends CronScenario {
    private static final String LARGE = "'schedule':'R0/2026-01-01T00:00:00Z/PT1H','cpus':16,'retries':0";

    @Test
    void shouldPlaceOtherwiseEqualJobsByTheirOptIns() {
        host.inRegion("eu");
        var far = host.addAgent("far", 64, new FaultDomain("us", "a"));
        var spot = spot("spot");
        start("plain", "");
        start("remote", ",'remoteRegions':true");
        start("cheap", ",'interruptible':true");
        host.restart();

        assertThat(launched("plain")).isEmpty();
        assertThat(onlyTask("remote").info().agentId()).isEqualTo(far);
        assertThat(onlyTask("cheap").info().agentId()).isEqualTo(spot);
        assertThat(explained("plain").toString()).contains("remoteRegions", "interruptible");
        assertThat(job("plain").toString()).doesNotContain("remoteRegions", "interruptible");
        assertThat(host.sharing().demand("plain").toString()).contains("region equals 'eu'", "moorage.interruptible");
    }

    @Test
    void shouldUseNoRetryForAnInterruption() {
        var drained = spot("drained");
        start("job", ",'interruptible':true");
        onlyTask("job");
        host.drainAgent(drained);
        spot("lost");
        var second = onlyTask("job");
        host.restart();

        end(second, TaskState.TASK_GONE_BY_OPERATOR);
        succeed("job");

        assertThat(history("job", "outcome")).containsExactly("SUCCEEDED");
    }

    private void start(String name, String fields) {
        create(name, LARGE + fields);
        assertThat(status("PUT", "job/" + name)).isEqualTo(204);
    }

    private AgentId spot(String name) {
        return host.addAgent(
                name,
                64,
                10_000,
                Map.of(
                        MachineAttributes.MACHINE,
                        new Value.Text("m"),
                        MachineAttributes.INTERRUPTIBLE,
                        new Value.Text("true")));
    }
}
