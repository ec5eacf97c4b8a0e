package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.checked;
import static io.moorage.agent.engine.EngineHarness.task;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CheckInfo;
import io.moorage.api.CheckStatus;
import io.moorage.api.ExitStatus;
import io.moorage.api.HealthCheck;
import io.moorage.api.HealthResult;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChecksTest {
    private static final CheckStatus NOTHING = new CheckStatus.Http(Optional.empty());
    private static final CheckStatus OK = new CheckStatus.Http(Optional.of(200));
    private static final CheckStatus BUSY = new CheckStatus.Http(Optional.of(503));

    private final EngineHarness harness = EngineHarness.registered();

    @BeforeEach
    void launch() {
        var second = Duration.ofSeconds(1);
        var check = new CheckInfo(new HealthCheck.Http("http", 80, "/"), second, second, second);
        harness.launch(checked(task("t")).with(Optional.empty(), Optional.of(check)));
    }

    @Test
    void shouldReportTheResultOfEachHealthCheck() {
        var results = List.of(HealthResult.of(true), HealthResult.of(false));
        harness.started("t");

        harness.handle(new AgentInput.HealthChanged(harness.container("t"), false, false, "", results));

        assertThat(harness.held("t").pending().getLast().healthResults()).isEqualTo(results);
    }

    @Test
    void shouldTellWhatACheckFindsWhenItIsNew() {
        // when
        var started = harness.started("t");
        found(NOTHING);
        found(OK);
        found(OK);
        harness.handle(new AgentInput.HealthChanged(harness.container("t"), true, false, ""));
        found(BUSY);
        harness.kill("t");
        found(OK);
        harness.exited("t", new ExitStatus.Signalled(15));

        // then
        assertThat(told(started)).endsWith("watch");
        var all = harness.held("t").pending();
        assertThat(all)
                .extracting(status -> status.check().orElseThrow())
                .containsExactly(NOTHING, OK, OK, BUSY, NOTHING);
        assertThat(all.get(1).reason()).contains(StatusReason.TASK_CHECK_STATUS_UPDATED);
        assertThat(all.get(2).reason()).contains(StatusReason.TASK_HEALTH_CHECK_STATUS_UPDATED);
        assertThat(all.get(3).healthy()).contains(true);
        assertThat(all.get(4).state()).isEqualTo(TaskState.TASK_KILLED);
    }

    @Test
    void shouldNotTellAgainWhatAnEarlierLifeTold() {
        // given
        harness.started("t");
        found(OK);
        harness.restart("boot-1");
        var adopted = harness.started("t");

        // when
        var same = found(OK);
        var news = found(BUSY);

        // then
        assertThat(told(adopted)).isEqualTo("watch");
        assertThat(same).isEmpty();
        assertThat(told(news)).isEqualTo("+Status:TASK_RUNNING");
    }

    @Test
    void shouldListWhatACheckFoundLast() {
        // given
        harness.started("t");
        found(OK);

        // when
        harness.outputs.clear();
        harness.register();

        // then
        var listed =
                EngineHarness.sent(harness.outputs, ToMaster.Register.class).getLast();
        assertThat(listed.tasks().getFirst().status().flatMap(TaskStatus::check))
                .contains(OK);
    }

    private List<AgentOutput> found(CheckStatus status) {
        return harness.handle(new AgentInput.Checked(harness.container("t"), status));
    }
}
