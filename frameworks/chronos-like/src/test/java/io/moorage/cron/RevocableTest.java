package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Metric;
import io.moorage.workload.launch.Evictions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevocableTest extends CronScenario {
    private static final String MANUAL = "'schedule':'R0//PT1H',";

    @Test
    void shouldKeepTheFieldThroughARoundTripAndOmitItOtherwise() {
        create("spare", MANUAL + "'revocable':true");
        create("plain", MANUAL + "'revocable':false");
        host.requestExactly("POST", "/v1/scheduler/iso8601", job("spare").toString());
        host.restart();

        assertThat(job("spare").path("revocable").asBoolean()).isTrue();
        assertThat(job("plain?embed=moorage.explain").toString()).doesNotContain("revocable", "evictions");
    }

    @Test
    void shouldRejectInvalidValues() {
        assertThat(refusal("iso8601", "'name':'j','revocable':'maybe'")).contains("revocable", "true or false");
    }

    @Test
    void shouldUseNoRetryAndWaitForRegularResourcesAfterThreeEvictions() {
        create("large", MANUAL + "'cpus':10");
        create("spare", MANUAL + "'revocable':true,'retries':0");
        status("PUT", "job/large");
        var large = onlyTask("large");
        host.reclaim(agent, Resources.of(1, 0, 0));
        status("PUT", "job/spare");
        for (var state : List.of(TaskState.TASK_KILLED, TaskState.TASK_GONE, TaskState.TASK_LOST)) {
            var task = onlyTask("spare").info();
            assertThat(task.resources().nonRevocable().isEmpty()).isTrue();
            host.restart();
            host.advance(Duration.ofSeconds(5));
            host.evict(task.taskId(), state);
            assertThat(host.io().metrics()).map(Metric::value).containsExactly(1.0);
            host.restart();
        }
        assertThat(launched("spare")).isEmpty();
        assertThat(explained("spare").path("sentences").toString())
                .contains("waiting for regular resources after 3 evictions", "offers 0 cpus, but");

        end(large, TaskState.TASK_FINISHED);
        assertThat(onlyTask("spare").info().resources().anyRevocable()).isFalse();
        succeed("spare");
        host.restart();

        assertThat(history("spare", "outcome")).containsExactly("SUCCEEDED");
        assertThat(history("spare", "evictions")).containsExactly("3");
        assertThat(job("spare").path("errorCount").asInt()).isZero();
        status("PUT", "job/spare");
        assertThat(onlyTask("spare").info().resources().anyRevocable()).isTrue();
    }

    @Test
    void shouldIgnoreEarlyEvictionsAndReturnToIdleResourcesIfNoRegularOnesCome() {
        create("large", MANUAL + "'cpus':10");
        create("spare", MANUAL + "'revocable':true,'retries':0");
        status("PUT", "job/large");
        onlyTask("large");
        host.reclaim(agent, Resources.of(1, 0, 0));
        status("PUT", "job/spare");
        for (int runSeconds : List.of(4, 5, 5, 5)) {
            var task = onlyTask("spare").info();
            host.advance(Duration.ofSeconds(runSeconds));
            host.evict(task.taskId(), TaskState.TASK_KILLED);
        }

        host.advance(Duration.ofSeconds(9));
        assertThat(launched("spare")).isEmpty();
        assertThat(explained("spare").path("sentences").toString()).contains(Evictions.sentence(3));
        host.advance(Duration.ofSeconds(6));

        assertThat(onlyTask("spare").info().resources().anyRevocable()).isTrue();
        succeed("spare");
        assertThat(history("spare", "evictions")).containsExactly("3");
    }

    @Test
    void shouldLaunchARegularRunBeforeARevocableOneOfHighPriority() {
        create("spare", MANUAL + "'cpus':10,'revocable':true,'highPriority':true");
        create("plain", MANUAL + "'cpus':10");
        status("PUT", "job/spare");
        status("PUT", "job/plain");

        assertThat(launched("plain")).hasSize(1);
        assertThat(host.live("spare")).isEmpty();
    }

    @Test
    void shouldFollowAnEditWithTheNextLaunch() {
        create("job", MANUAL + "'revocable':true,'retries':0");
        status("PUT", "job/job");
        var first = onlyTask("job");
        create("job", MANUAL + "'retries':0");
        host.evict(first.info().taskId(), TaskState.TASK_KILLED);

        assertThat(onlyTask("job").info().resources().anyRevocable()).isFalse();
    }

    @Test
    void shouldNotRestartAnEvictedRunThatWasBeingKilled() {
        create("spare", MANUAL + "'revocable':true");
        status("PUT", "job/spare");
        var task = onlyTask("spare");
        status("DELETE", "task/kill/spare");
        host.evict(task.info().taskId(), TaskState.TASK_KILLED);

        assertThat(launched("spare")).isEmpty();
    }
}
