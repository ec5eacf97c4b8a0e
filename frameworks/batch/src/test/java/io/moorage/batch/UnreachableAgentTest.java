package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreachableAgentTest {
    private final BatchHost host = new BatchHost(1);
    private final AgentId lost = host.addAgent("lost", 2);

    @Test
    void shouldContinueTheArrayByDefaultAndNeverRelaunchTheLostIndex() {
        loseFirstTask("'retry':{'attempts':3}");
        host.runAll();
        assertThat(states()).containsExactly("live", "succeeded");

        host.world().restart();
        host.world().advance(Duration.ofDays(3));
        host.runAll();
        assertThat(states()).containsExactly("live", "succeeded");
        host.agentUp(lost);
        host.runAll();

        assertThat(states()).containsExactly("succeeded", "succeeded");
        assertThat(host.tasks()).hasSize(2);
    }

    @Test
    void shouldLaunchNothingWhileReturnedTasksExceedTheConcurrency() {
        host.submit("{'id':'job','command':'x','array':3,'concurrency':1}");
        host.start();
        host.addAgent("other", 2);
        host.world().agentDown(lost);
        assertThat(host.start()).hasSize(2);
        assertThat(host.get("/job").path("why").toString()).contains("concurrency limit (1 active)");

        host.agentUp(lost);
        assertThat(host.start()).hasSize(2);
        host.exit(host.live().getLast(), 0);
        host.start();

        assertThat(states()).containsExactly("live", "succeeded", "waiting");
    }

    @Test
    void shouldContinueTheArrayAndKeepTheDeadlineThroughAFailover() {
        loseFirstTask("'unreachableTimeoutSeconds':100,'retry':{'attempts':3}");
        host.runAll();
        assertThat(states()).containsExactly("live", "succeeded");

        host.world().advance(Duration.ofSeconds(60));
        host.world().restart();
        host.world().advance(Duration.ofSeconds(41));
        host.runAll();

        assertThat(states()).containsExactly("failed", "succeeded");
        assertThat(host.tasks()).hasSize(2);
        assertThat(host.get("/job").at("/lastFailures/0/sentence").asText())
                .containsPattern("agent \\w+ is unreachable");
    }

    @Test
    void shouldCountTheTimeLimitMeanwhile() {
        loseFirstTask("'timeoutSeconds':30,'retry':{'attempts':3}");
        assertThat(host.get("/job").path("why").toString()).contains("moor mark-gone");

        host.world().advance(Duration.ofSeconds(31));
        host.runAll();

        assertThat(states()).containsExactly("failed", "succeeded");
        assertThat(host.get("/job").at("/outcomes/timed_out").asInt()).isOne();
    }

    @Test
    void shouldRetryIfTheJobAllowsAnOverlap() {
        loseFirstTask("'unreachableTimeoutSeconds':0,'retryUnreachable':true");
        host.world().forgetTasks(lost);

        host.runAll();

        assertThat(states()).containsExactly("succeeded", "succeeded");
    }

    @Test
    void shouldKeepATaskWhoseAgentReturnsInTime() {
        loseFirstTask("'unreachableTimeoutSeconds':100");
        host.agentUp(lost);

        host.world().advance(Duration.ofSeconds(200));
        host.start();

        assertThat(states()).containsExactly("live", "waiting");
    }

    private void loseFirstTask(String fields) {
        host.submit("{'id':'job','command':'x','array':2,'concurrency':1,%s}".formatted(fields));
        host.start();
        host.addAgent("other", 2);
        host.world().agentDown(lost);
    }

    private List<String> states() {
        return host.get("/job/results").findValuesAsText("state");
    }
}
