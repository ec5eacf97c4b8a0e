package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Overlap, missed runs and unreachable agents. */
class PoliciesTest extends CronScenario {

    @Test
    void shouldQueueRunsInOrderBehindARetry() {
        create("a", "'schedule':'R3/2026-01-01T00:01:00Z/PT1M','overlap':'queue'");
        host.settle(200);
        end(onlyTask("a"), TaskState.TASK_FAILED);
        assertThat(launched("a")).isEmpty();
        assertThat(explained("a").toString()).contains("earlier run to finish: 2");
        host.advance(MINUTE);
        assertThat(drain("a")).containsExactly(1L, 2L, 3L);
    }

    @Test
    void shouldLimitTheQueue() {
        create("a", "'schedule':'R103/2026-01-01T00:00:01Z/PT1S','overlap':'queue'");
        host.settle(110);
        assertThat(history("a", "missed")).containsExactly("TOO_MANY");
        assertThat(history("a", "count")).containsExactly("3");
    }

    @Test
    void shouldStartAReplacementOnlyAfterTheOldRunHasExited() {
        create("a", EVERY_MINUTE + ",'overlap':'replace'");
        host.advance(MINUTE);
        var old = onlyTask("a");
        host.advance(MINUTE);
        host.restart();
        host.offer();
        assertThat(host.live("a")).containsExactly(old).allMatch(SimTask::killWanted);
        host.progress();
        assertThat(drain("a")).containsExactly(2L);
        assertThat(history("a", "outcome")).containsExactly("SUCCEEDED", "KILLED");
        assertThat(job("a").get("errorCount").asInt()).isZero();
    }

    @Test
    void shouldApplyEachMissedRunPolicyAfterAnOutage() {
        for (var policy : List.of("skip", "latest", "all")) {
            create(policy, "'schedule':'10-50/10 * * * *','missedRuns':'%s'".formatted(policy));
        }
        host.outage(Duration.ofMinutes(35));
        assertThat(drain("skip")).isEmpty();
        assertThat(drain("latest")).containsExactly(30L);
        assertThat(history("latest", "count")).containsExactly("2");

        // A slot that becomes due while the job catches up keeps its place.
        host.advance(Duration.ofMinutes(6));
        assertThat(drain("all")).containsExactly(10L, 20L, 30L, 40L);
    }

    @Test
    void shouldRetryOnAnotherAgentOnlyIfTheJobOptsIn() {
        create("once", "'unreachableTimeoutSeconds':20");
        create("again", "'unreachableTimeoutSeconds':20,'retryUnreachable':true");
        create("killed", "'unreachableTimeoutSeconds':20,'retryUnreachable':true");
        var lost = onlyTask("again");
        var other = host.addAgent("a2", 10);
        host.agentDown(agent);
        status("DELETE", "task/kill/killed");
        host.settle(18);
        host.restart();
        assertThat(host.tasksOn(other)).isEmpty();
        assertThat(explained("once").toString()).contains("moor mark-gone a1");

        host.settle(4);
        assertThat(history("once", "outcome")).containsExactly("LOST");
        assertThat(history("once", "message").getFirst()).matches("Agent '[^']+' \\(a1\\) has been unreachable.*");
        assertThat(host.tasksOn(other)).extracting(task -> task.info().name()).containsExactly("again");
        host.agentUp(agent);
        assertThat(lost.killWanted()).isTrue();
    }

    @Test
    void shouldCountTheTimeLimitWhileTheAgentIsUnreachable() {
        create("a", "'maxCompletionTime':30");
        onlyTask("a");
        host.agentDown(agent);
        host.advance(Duration.ofSeconds(29));
        assertThat(history("a")).isEmpty();
        host.advance(Duration.ofSeconds(1));
        assertThat(history("a", "outcome")).containsExactly("LOST");
    }
}
