package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.sent;
import static io.moorage.agent.engine.EngineHarness.statuses;
import static io.moorage.agent.engine.EngineHarness.task;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that an operator drains, or marks gone. */
class LeavingTest {
    private static final DrainConfig DRAIN = new DrainConfig(Optional.empty(), false);

    private final EngineHarness harness = EngineHarness.registered();

    private String drain(DrainConfig config) {
        return told(harness.say(new ToAgent.Drain(Optional.of(config), List.of())));
    }

    private String markedGone() {
        return told(harness.say(new ToAgent.MarkedGone("It is gone.")));
    }

    @Test
    void shouldKeepTheOrderBeforeItEndsTasksAndSayWhy() {
        // given
        harness.launch(task("t"));
        harness.started("t");
        harness.acknowledge("t");

        // when
        var ordered = drain(DRAIN);
        var ended = harness.exited("t", new ExitStatus.Signalled(15));

        // then
        assertThat(ordered).isEqualTo("+DrainSaid +KillAsked signal15");
        assertThat(statuses(ended)).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_KILLED);
            assertThat(status.reason()).contains(StatusReason.AGENT_DRAINING);
        });
    }

    @Test
    void shouldKillALabelledTaskAfterAllOthersHaveExited() {
        // given
        harness.launch(task("logs").toBuilder()
                .labels(new TreeMap<>(Map.of(DrainConfig.LAST_LABEL, "true")))
                .build());
        harness.launch(task("a"));
        harness.launch(task("b"));
        for (var id : List.of("logs", "a", "b")) {
            harness.started(id);
            harness.acknowledge(id);
        }

        // when, then
        assertThat(drain(DRAIN)).isEqualTo("+DrainSaid +KillAsked signal15 +KillAsked signal15");
        assertThat(told(harness.exited("a", new ExitStatus.Signalled(15)))).doesNotContain("signal15");
        harness.restart("boot-1");
        assertThat(told(harness.started("logs"))).doesNotContain("signal15");
        assertThat(told(harness.exited("b", new ExitStatus.Signalled(15)))).contains("+KillAsked signal15");
    }

    @Test
    void shouldSayGoneByOperatorWhereItIsGoneAfterThat() {
        // given
        harness.launch(task("t"));
        harness.started("t");
        harness.acknowledge("t");
        drain(new DrainConfig(Optional.empty(), true));

        // when
        var ended = harness.exited("t", new ExitStatus.Signalled(15));

        // then
        assertThat(statuses(ended)).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_GONE_BY_OPERATOR);
            assertThat(status.reason()).contains(StatusReason.AGENT_DRAINING);
        });
    }

    /** Tasks have 3 s unless they say otherwise. */
    @Test
    void shouldCapTheGraceOfTasksAndLengthenNone() {
        // given
        harness.launch(task("t"));
        drain(new DrainConfig(Optional.of(Duration.ofMinutes(5)), false));
        assertThat(harness.held("t").killDeadline()).contains(harness.now.plusSeconds(3));

        // when
        drain(new DrainConfig(Optional.of(Duration.ofSeconds(1)), false));

        // then
        assertThat(harness.held("t").killDeadline()).contains(harness.now.plusSeconds(1));
        assertThat(told(harness.after(Duration.ofSeconds(1)))).isEqualTo("signal9");
    }

    @Test
    void shouldHearItTwice() {
        // given
        harness.launch(task("t"));
        drain(DRAIN);

        // when, then
        assertThat(drain(DRAIN)).isEmpty();
    }

    @Test
    void shouldDropLaunchesUntilItIsReactivated() {
        // given
        drain(DRAIN);

        // when
        var dropped = harness.launch(task("t"));

        // then
        assertThat(statuses(dropped)).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_DROPPED);
            assertThat(status.reason()).contains(StatusReason.AGENT_DRAINING);
            assertThat(status.message())
                    .isEqualTo("Cannot launch task 't': the agent is draining. Wait for an offer from another agent.");
        });

        // when
        harness.say(new ToAgent.Drain(Optional.empty(), List.of()));

        // then
        assertThat(told(harness.launch(task("u")))).contains("+LaunchAccepted");
    }

    @Test
    void shouldDrainOnAfterItsHostLostPower() {
        // given
        drain(DRAIN);
        assertThat(harness.journal)
                .filteredOn(JournalRecord.DrainSaid.class::isInstance)
                .allSatisfy(record -> assertThat(record.durability()).isEqualTo(Durability.POWER_SAFE));
        harness.outputs.clear();

        // when
        harness.restart("boot-2");
        harness.register();

        // then
        assertThat(sent(harness.outputs, ToMaster.Register.class))
                .singleElement()
                .satisfies(register -> assertThat(register.drain()).contains(DRAIN));
        assertThat(statuses(harness.launch(task("t"))).getFirst().reason()).contains(StatusReason.AGENT_DRAINING);
    }

    @Test
    void shouldEndWhatADeathLeftBetweenTheOrderAndTheKill() {
        // given
        harness.launch(task("t"));
        harness.started("t");
        harness.journal.add(new JournalRecord.DrainSaid(Optional.of(DRAIN)));

        // when
        harness.restart("boot-1");

        // then
        assertThat(harness.held("t").killDeadline()).isPresent();
    }

    @Test
    void shouldEndItselfWhenItIsGoneAndRunsNothing() {
        // when, then
        assertThat(markedGone()).startsWith("+MarkedGone").endsWith("stop");
    }

    @Test
    void shouldEndItsTasksFirstWhenItIsGone() {
        // given
        harness.launch(task("t"));
        harness.started("t");

        // when
        var ordered = markedGone();

        // then
        assertThat(ordered).contains("+MarkedGone", "signal15").doesNotContain("stop");
        assertThat(told(harness.exited("t", new ExitStatus.Signalled(15)))).endsWith("stop");
    }

    @Test
    void shouldStayGone() {
        // given
        markedGone();

        // when
        var again = told(harness.restart("boot-2"));

        // then
        assertThat(again).endsWith("stop");
    }

    private void drainAfterTelling(String... tasks) {
        var told = Stream.of(tasks)
                .map(task -> new TaskKey(EngineHarness.FRAMEWORK, new TaskId(task)))
                .toList();
        harness.say(new ToAgent.Drain(Optional.of(DRAIN), told));
    }

    @Test
    void shouldEndWithoutAWordWhatItsFrameworkHeardToBeOver() {
        // given
        harness.launch(task("running"), task("over"), task("other"));
        harness.started("running");
        harness.started("other");
        harness.acknowledge("other");
        harness.exited("over", new ExitStatus.Exited(0));

        // when
        drainAfterTelling("running", "over", "unknown");

        // then
        assertThat(harness.engine.image().heldTasks())
                .extracting(HeldTask::taskId)
                .containsExactly(new TaskId("other"), new TaskId("running"));

        // when
        var ended = harness.exited("running", new ExitStatus.Signalled(15));
        var otherEnded = harness.exited("other", new ExitStatus.Signalled(15));

        // then
        assertThat(told(ended)).isEqualTo("+ContainerEnded remove");
        assertThat(statuses(otherEnded)).hasSize(1);
        assertThat(harness.engine.image().told()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"boot-1", "boot-2"})
    void shouldNotReportAFailureForATaskThatWasStoppedWhileNoAgentRan(String bootId) {
        for (var id : List.of("stopped", "crashed")) {
            harness.launch(task(id));
            harness.started(id);
            harness.acknowledge(id);
        }
        harness.engine = new AgentEngine(harness.config, EngineHarness.replay(harness.journal), EngineHarness.SIZE);

        harness.handle(new AgentInput.Started(bootId, Set.of(harness.container("stopped"))));
        harness.exited("stopped", new ExitStatus.Unknown());
        harness.exited("crashed", new ExitStatus.Unknown());

        var status = harness.held("stopped").head().orElseThrow();
        assertThat(status.state()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(status.disrupted()).isTrue();
        assertThat(status.message()).contains("moor down");
        assertThat(harness.held("crashed").head().orElseThrow().disrupted()).isFalse();
    }

    @Test
    void shouldSayNothingOfItAfterItsHostLostPower() {
        // given
        harness.launch(task("t"));
        harness.started("t");
        drainAfterTelling("t");
        var compacted = EngineHarness.replay(harness.engine.image().toRecords());
        assertThat(compacted).isEqualTo(harness.engine.image());

        // when
        harness.restart("boot-2");
        harness.outputs.clear();
        harness.register();

        // then
        assertThat(sent(harness.outputs, ToMaster.Register.class))
                .singleElement()
                .satisfies(register -> assertThat(register.tasks()).isEmpty());
        assertThat(statuses(harness.outputs)).isEmpty();
    }
}
