package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.FRAMEWORK;
import static io.moorage.agent.engine.EngineHarness.task;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.VolumeMount;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.link.LaunchTerms;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KillsTest {
    @Test
    void shouldPassASignalOnlyToARunningTaskAndNotCountItAsAKill() {
        // given
        var harness = EngineHarness.registered();
        var signal = new ToAgent.SignalTask(new TaskKey(EngineHarness.FRAMEWORK, new TaskId("t")), 15);
        assertThat(harness.say(signal)).isEmpty();
        harness.launch(task("t"));
        assertThat(harness.say(signal)).isEmpty();
        harness.started("t");

        // when
        var running = harness.say(signal);
        harness.exited("t", new ExitStatus.Signalled(15));

        // then
        assertThat(told(running)).isEqualTo("main15");
        assertThat(harness.held("t").state()).isEqualTo(TaskState.TASK_FAILED);
        assertThat(harness.say(signal)).isEmpty();
    }

    @Test
    void shouldSignalPolitelyAndThenFinallyUntilTheTaskIsGone() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(task("t"));

        // when
        var polite = harness.kill("t");
        var early = harness.after(Duration.ofMillis(2_999));
        var hard = harness.after(Duration.ofMillis(1));
        var again = harness.after(ExecutorLifecycle.SIGKILL_AGAIN);
        harness.exited("t", new ExitStatus.Signalled(9));

        // then
        assertThat(told(polite)).isEqualTo("+KillAsked signal15");
        assertThat(early).isEmpty();
        assertThat(told(hard)).isEqualTo("signal9");
        assertThat(told(again)).isEqualTo("signal9");
        assertThat(harness.held("t").state()).isEqualTo(TaskState.TASK_KILLED);
    }

    @Test
    void shouldTellOnceThatAKillHasBegunWhereThatIsWanted() {
        // given
        var harness = EngineHarness.registered();
        launchToldOfKills(harness);
        harness.started("t");
        harness.acknowledge("t");

        // when
        var first = harness.kill("t");
        var second = kill(harness, Duration.ofSeconds(1));
        var again = harness.after(LinkProtocol.RESEND.first());
        harness.exited("t", new ExitStatus.Signalled(15));
        var acknowledged = harness.acknowledge("t");

        // then
        assertThat(told(first)).isEqualTo("+KillAsked +Status:TASK_KILLING >TASK_KILLING signal15");
        assertThat(second).isEqualTo("+KillAsked");
        assertThat(told(again)).contains(">TASK_KILLING");
        assertThat(told(acknowledged)).isEqualTo("+StatusAcknowledged >TASK_KILLED");
    }

    @Test
    void shouldSayThatATaskRanBeforeItWasKilled() {
        // given
        var harness = EngineHarness.registered();
        launchToldOfKills(harness);

        // when
        var killed = harness.kill("t");
        var started = harness.started("t");
        harness.restart("boot-1");
        var adopted = harness.started("t");

        // then
        assertThat(told(killed)).isEqualTo("+KillAsked signal15");
        assertThat(told(started))
                .isEqualTo("+ContainerStarted +Status:TASK_RUNNING >TASK_RUNNING +Status:TASK_KILLING signal15");
        assertThat(told(adopted)).isEqualTo("signal15");
    }

    @Test
    void shouldShortenTheGraceButNeverLengthenIt() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(task("t"));
        harness.kill("t");

        // when
        var longer = kill(harness, Duration.ofMinutes(50));
        var shorter = kill(harness, Duration.ofSeconds(1));
        var hard = harness.after(Duration.ofSeconds(1));

        // then
        assertThat(longer).isEmpty();
        assertThat(shorter).isEqualTo("+KillAsked");
        assertThat(told(hard)).isEqualTo("signal9");
    }

    @Test
    void shouldWarnOfSigkillOnlyATaskThatSparesOtherSessions() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(
                task("t").toBuilder()
                        .command(CommandInfo.shell("run", Map.of(SigtermScope.VARIABLE, SigtermScope.SESSION)))
                        .build(),
                task("other"));

        // when a long grace period is shortened
        kill(harness, Duration.ofMinutes(10));
        kill(harness, Duration.ofSeconds(3));
        harness.kill("other");

        // then
        assertThat(told(harness.after(Duration.ofSeconds(1)))).isEqualTo("signal12");
        assertThat(told(harness.after(Duration.ofSeconds(2)))).isEqualTo("signal9 signal9");
    }

    @Test
    void shouldBearAbsurdGraces() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(task("a"), task("b"));

        // when
        harness.say(new ToAgent.Kill(FRAMEWORK, new TaskId("a"), Optional.of(Duration.ofSeconds(Long.MAX_VALUE))));
        harness.say(new ToAgent.Kill(FRAMEWORK, new TaskId("b"), Optional.of(Duration.ofSeconds(Long.MIN_VALUE))));

        // then
        assertThat(harness.engine.nextDeadline()).contains(harness.now);
        assertThat(harness.held("a").killDeadline()).contains(harness.now.plus(Duration.ofDays(365)));
    }

    @Test
    void shouldGoOnWithAKillAfterARestart() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(task("t"));
        harness.started("t");
        harness.kill("t");

        // when
        harness.restart("boot-1");
        var adopted = harness.started("t");
        var hard = harness.after(Duration.ofSeconds(3));

        // then
        assertThat(told(adopted)).isEqualTo("signal15");
        assertThat(told(hard)).isEqualTo("signal9");
    }

    @Test
    void shouldKillAnUnhealthyTaskAndSaySo() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(task("t"));
        harness.started("t");
        harness.acknowledge("t");

        // when
        var ordered = harness.handle(new AgentInput.HealthChanged(harness.container("t"), false, true, "Refused."));
        harness.exited("t", new ExitStatus.Signalled(15));

        // then
        assertThat(told(ordered)).isEqualTo("+Status:TASK_RUNNING >TASK_RUNNING +KillAsked signal15");
        var last = harness.held("t").pending().get(1);
        assertThat(last.state()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(last.healthy()).contains(false);
    }

    @Test
    void shouldEndAFrameworkAndSaySoWhenNothingIsLeft() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(task("a"), task("b"));
        harness.started("a");

        // when
        harness.say(new ToAgent.ShutdownFramework(FRAMEWORK));
        var first = harness.exited("a", new ExitStatus.Signalled(15));
        harness.restart("boot-1");
        harness.register();
        var second = harness.exited("b", new ExitStatus.Signalled(15));
        var asked = harness.say(new ToAgent.ShutdownFramework(FRAMEWORK));

        // then
        assertThat(told(first)).isEqualTo("+ContainerEnded remove");
        assertThat(told(second)).isEqualTo("+ContainerEnded remove +FrameworkShutDown >FrameworkShutDown");
        assertThat(told(asked)).isEqualTo(">FrameworkShutDown");
        assertThat(harness.engine.image().taskCount()).isZero();
    }

    private static void launchToldOfKills(EngineHarness harness) {
        var terms = new LaunchTerms(Optional.of(Role.DEFAULT), true, Optional.empty(), false, Optional.empty());
        harness.say(new ToAgent.Launch(
                FRAMEWORK, harness.engine.image().agentVersion(), List.of(task("t")), terms, List.of()));
    }

    private static String kill(EngineHarness harness, Duration grace) {
        return told(harness.say(new ToAgent.Kill(FRAMEWORK, new TaskId("t"), Optional.of(grace))));
    }

    @Test
    void shouldStopOnlyTheTasksOfAVolumeAsADrainWould() {
        var host = EngineHarness.registered();
        var binding = new VolumeMount.Binding("volume", 1);
        host.launch(
                EngineHarness.task("other"),
                EngineHarness.task("db").toBuilder()
                        .volumes(List.of(VolumeMount.of("db", "rows", "data", 1).with(binding)))
                        .build());
        host.started("db");
        assertThat(host.engine.image().volumesInUse()).containsExactly(binding);

        var outputs = host.handle(new AgentInput.ReleaseVolume(binding, true, "It moves."));
        assertThat(host.handle(new AgentInput.ReleaseVolume(binding, true, "It moves.")))
                .isEmpty();
        host.exited("db", new ExitStatus.Exited(0));

        assertThat(outputs)
                .filteredOn(AgentOutput.Signal.class::isInstance)
                .containsExactly(new AgentOutput.Signal(host.container("db"), 15));
        assertThat(host.held("db").pending().getLast().reason()).contains(StatusReason.AGENT_DRAINING);
        assertThat(host.engine.image().volumesInUse()).isEmpty();
    }
}
