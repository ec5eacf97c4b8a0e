package io.moorage.agent.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerStatus;
import io.moorage.api.DrainConfig;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task's name is its kind and a digit. The default grace period is 3 s. */
class GroupLifecycleTest {
    private static final ExecutorInfo EXECUTOR = ExecutorInfo.builtIn(new ExecutorId("e"), Resources.NONE);
    private static final ExitStatus SUCCESS = new ExitStatus.Exited(0);

    private final EngineHarness agent = EngineHarness.registered();
    private List<String> names = List.of();
    private boolean drainedLast;
    private boolean restartsAlone;
    private Optional<Duration> initTimeLimit = Optional.empty();
    private Optional<ContainerInfo> container = Optional.empty();

    @Test
    void shouldRunInitContainersInOrderAcrossRestartsWithoutAMaster() {
        assertThat(orders(launch("main1", "init2", "sidecar1", "init1"))).containsExactly("launch init2");
        assertThat(agent.held("main1").state()).isEqualTo(TaskState.TASK_STARTING);

        assertThat(orders(agent.restart("boot-1"))).containsExactly("recover init2");
        assertThat(orders(agent.exited("init2", SUCCESS))).containsExactly("remove init2", "launch init1");

        assertThat(orders(agent.restart("boot-1"))).containsExactly("recover init1");
        assertThat(orders(agent.exited("init1", SUCCESS)))
                .containsExactly("remove init1", "launch main1", "launch sidecar1");
    }

    @Test
    void shouldFailEveryMemberWithTheCauseWhenAnInitContainerFails() {
        launch("init1", "init2", "main1", "sidecar1");

        var outputs = agent.exited("init1", new ExitStatus.Exited(3));

        assertThat(orders(outputs)).containsExactly("remove init1");
        assertThat(names).allSatisfy(name -> {
            var status = agent.held(name).pending().getLast();
            assertThat(status.state()).isEqualTo(TaskState.TASK_FAILED);
            assertThat(status.message()).endsWith("Init container 'init1' failed: Command exited with status 3");
        });
        assertThat(agent.engine.image().used()).isEqualTo(Resources.NONE);
        assertThat(agent.engine.image().executors()).isEmpty();
    }

    @Test
    void shouldStartNothingAfterAWaitingMemberWasKilled() {
        launch("init1", "main1", "sidecar1");

        assertThat(orders(agent.kill("main1"))).containsExactly("signal15 init1");
        agent.restart("boot-1");

        assertThat(orders(agent.exited("init1", SUCCESS))).containsExactly("remove init1");
        assertThat(names).allMatch(name -> agent.held(name).state() == TaskState.TASK_KILLED);
    }

    @Test
    void shouldKeepAPrivateNetworkUntilTheNextMemberHasJoined() {
        container = Optional.of(new ContainerInfo(
                "image", ContainerInfo.Network.BRIDGE, List.of(), List.of(), List.of(), false, false));
        launch("init1", "main1");

        assertThat(orders(agent.exited("init1", SUCCESS))).containsExactly("launch main1");
        assertThat(orders(agent.started("main1"))).containsExactly("remove init1");
    }

    @Test
    void shouldStopSidecarsAfterTheLastMainMember() {
        run("main1", "main2", "sidecar1");

        assertThat(orders(agent.exited("main1", SUCCESS))).containsExactly("remove main1");
        assertThat(orders(agent.exited("main2", SUCCESS))).containsExactly("remove main2", "signal15 sidecar1");
        assertThat(orders(agent.after(Duration.ofSeconds(3)))).containsExactly("signal9 sidecar1");
    }

    @Test
    void shouldStopSidecarsLastOnAKillAcrossARestart() {
        run("sidecar1", "main1");

        assertThat(orders(agent.kill("sidecar1"))).containsExactly("signal15 main1");
        agent.restart("boot-1");
        assertThat(orders(agent.started("sidecar1"))).isEmpty();

        assertThat(orders(agent.after(Duration.ofSeconds(3)))).containsExactly("signal9 main1");
        assertThat(orders(agent.exited("main1", new ExitStatus.Signalled(9))))
                .containsExactly("remove main1", "signal15 sidecar1");
        assertThat(agent.held("sidecar1").killDeadline()).contains(agent.now.plusSeconds(3));
    }

    @Test
    void shouldStopSidecarsWhenTheAgentExitedRightAfterTheLastMainMember() {
        run("main1", "sidecar1");
        agent.exited("main1", SUCCESS);
        agent.journal.removeIf(JournalRecord.KillAsked.class::isInstance);

        assertThat(orders(agent.restart("boot-1"))).containsExactly("recover sidecar1", "signal15 sidecar1");
    }

    @Test
    void shouldKeepASidecarWithinTheLimitOfADrain() {
        run("main1", "sidecar1");

        var outputs = agent.say(
                new ToAgent.Drain(Optional.of(new DrainConfig(Optional.of(Duration.ofSeconds(5)), false)), List.of()));

        assertThat(orders(outputs)).containsExactly("signal15 main1");
        assertThat(agent.held("sidecar1").killDeadline()).contains(agent.now.plusSeconds(5));
    }

    @Test
    void shouldDrainALabelledGroupAfterOtherTasks() {
        drainedLast = true;
        run("main1", "main2");
        agent.launch(EngineHarness.task("other"));
        agent.started("other");

        assertThat(orders(
                        agent.say(new ToAgent.Drain(Optional.of(new DrainConfig(Optional.empty(), false)), List.of()))))
                .isEmpty();
        assertThat(orders(agent.exited("other", SUCCESS)))
                .containsExactlyInAnyOrder("signal15 main1", "signal15 main2");
    }

    @Test
    void shouldCountTheTimeLimitOfAnInitContainerFromItsOwnStart() {
        initTimeLimit = Optional.of(Duration.ofSeconds(60));
        launch("init1", "init2", "main1");
        agent.started("init1");
        agent.after(Duration.ofSeconds(50));
        agent.exited("init1", SUCCESS);
        assertThat(orders(agent.after(Duration.ofSeconds(100))))
                .as("while its image is pulled")
                .isEmpty();
        agent.started("init2");
        assertThat(orders(agent.after(Duration.ofSeconds(59)))).isEmpty();
        agent.restart("boot-1");
        agent.started("init2");

        assertThat(orders(agent.after(Duration.ofSeconds(1)))).contains("signal9 init2");
        agent.exited("init2", new ExitStatus.Signalled(9));

        assertThat(List.of("init2", "main1")).allSatisfy(name -> {
            assertThat(last(name).state()).isEqualTo(TaskState.TASK_FAILED);
            assertThat(last(name).message())
                    .endsWith("Init container 'init2' failed: It did not finish within its time limit of 60 s.");
        });
    }

    @Test
    void shouldRestartASidecarAloneWithADelayThatGrowsAndIsResetByAStableRun() {
        runWithRestarts();
        var sandboxes = new HashSet<String>();
        for (int seconds : List.of(1, 2, 4, 8, 16, 32, 60, 60)) {
            assertThat(orders(agent.exited("sidecar1", SUCCESS))).containsExactly("remove sidecar1");
            assertThat(orders(agent.after(Duration.ofSeconds(seconds).minusMillis(1))))
                    .isEmpty();
            assertThat(orders(agent.after(Duration.ofMillis(1)))).containsExactly("launch sidecar1");
            agent.started("sidecar1");
            var config = agent.config("sidecar1");
            assertThat(sandboxes.add(config.sandbox())).isTrue();
            assertThat(config.environment()).containsEntry("MESOS_SANDBOX", config.sandbox());
        }
        assertThat(restarts()).isEqualTo(new ContainerStatus.Restarts(8, false, "Command exited with status 0"));
        assertThat(agent.engine.image().containers()).hasSize(2);

        agent.after(SidecarRestarts.STABLE_RUN);
        agent.exited("sidecar1", new ExitStatus.Exited(1));
        assertThat(last("sidecar1").message())
                .isEqualTo("Sidecar 'sidecar1' restarts in 1 s. Command exited with status 1");
        assertThat(last("sidecar1").state()).isEqualTo(TaskState.TASK_RUNNING);
    }

    @Test
    void shouldStopAnUnhealthySidecarWithinItsGracePeriodAndRestartIt() {
        runWithRestarts();
        assertThat(orders(agent.handle(new AgentInput.HealthChanged(
                        agent.container("sidecar1"), false, true, "No response", List.of()))))
                .containsExactly("signal15 sidecar1");
        assertThat(orders(agent.after(Duration.ofSeconds(3)))).containsExactly("signal9 sidecar1");
        agent.exited("sidecar1", new ExitStatus.Signalled(9));

        assertThat(restarts()).isEqualTo(new ContainerStatus.Restarts(1, true, "Health check failed: No response"));
        assertThat(orders(agent.after(Duration.ofSeconds(1)))).containsExactly("launch sidecar1");
        assertThat(orders(agent.after(Duration.ofMinutes(1)))).isEmpty();
    }

    @Test
    void shouldKeepTheDelayAndCountOfASidecarAcrossAgentRestartsAndFailedLaunches() {
        runWithRestarts();
        agent.exited("sidecar1", new ExitStatus.OutOfMemory());
        assertThat(orders(agent.restart("boot-1"))).containsExactly("recover main1");
        assertThat(orders(agent.after(Duration.ofSeconds(1)))).containsExactly("launch sidecar1");
        assertThat(orders(agent.restart("boot-1"))).containsExactly("recover main1", "recover sidecar1");

        agent.handle(new AgentInput.Container(new ContainerEvent.Failed(agent.container("sidecar1"), "Not started.")));

        assertThat(restarts()).isEqualTo(new ContainerStatus.Restarts(2, true, "Not started."));
        assertThat(orders(agent.after(Duration.ofSeconds(2)))).containsExactly("launch sidecar1");
        assertThat(EngineHarness.replay(agent.engine.image().toRecords())).isEqualTo(agent.engine.image());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill sidecar", "kill main", "main fails", "main finishes", "drain", "kill and restart"})
    void shouldTerminateASidecarThatIsBackingOffWithoutWaiting(String event) {
        runWithRestarts();
        agent.exited("sidecar1", new ExitStatus.Exited(1));
        switch (event) {
            case "kill sidecar", "kill and restart" -> agent.kill("sidecar1");
            case "kill main" -> agent.kill("main1");
            case "drain" ->
                agent.say(new ToAgent.Drain(Optional.of(new DrainConfig(Optional.empty(), false)), List.of()));
            default -> {}
        }
        agent.exited("main1", new ExitStatus.Exited(event.equals("main fails") ? 1 : 0));
        if (event.endsWith("restart")) {
            agent.restart("boot-1");
        }

        assertThat(orders(agent.after(Duration.ZERO))).doesNotContain("launch sidecar1");

        assertThat(agent.held("sidecar1").state()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(agent.engine.image().used()).isEqualTo(Resources.NONE);
        assertThat(agent.engine.image().executors()).isEmpty();
    }

    @Test
    void shouldFailTheGroupIfASidecarNeverStarts() {
        restartsAlone = true;
        launch("main1", "sidecar1");
        agent.started("main1");

        assertThat(orders(agent.handle(new AgentInput.Container(
                        new ContainerEvent.Failed(agent.container("sidecar1"), "No such image.")))))
                .containsExactly("remove sidecar1", "signal15 main1");
    }

    @Test
    void shouldStartInitContainersOnceTheFirstSidecarsRunAndLaunchEachMemberOnce() {
        restartsAlone = true;
        assertThat(orders(launch("init1", "main1", "first1", "first2")))
                .containsExactly("launch first1", "launch first2");
        assertThat(orders(agent.started("first1"))).isEmpty();
        assertThat(orders(agent.restart("boot-1"))).containsExactly("recover first1", "recover first2");
        assertThat(orders(agent.started("first2"))).containsExactly("launch init1");
        agent.restart("boot-1");
        assertThat(orders(agent.started("first2"))).isEmpty();

        assertThat(orders(agent.exited("first1", new ExitStatus.Exited(1)))).containsExactly("remove first1");
        assertThat(orders(agent.after(Duration.ofSeconds(1)))).containsExactly("launch first1");
        assertThat(orders(agent.started("first1"))).isEmpty();

        assertThat(orders(agent.exited("init1", SUCCESS))).containsExactly("remove init1", "launch main1");
    }

    @Test
    void shouldStopAFirstSidecarWhenAnInitContainerFails() {
        launch("first1", "init1", "main1");
        agent.started("first1");

        assertThat(orders(agent.exited("init1", new ExitStatus.Exited(3))))
                .containsExactly("remove init1", "signal15 first1");
        assertThat(last("main1").state()).isEqualTo(TaskState.TASK_FAILED);
        agent.exited("first1", SUCCESS);
        assertThat(agent.engine.image().used()).isEqualTo(Resources.NONE);
    }

    @Test
    void shouldFailTheWaitingMembersIfAFirstSidecarNeverStarts() {
        launch("first1", "first2", "init1", "main1");
        agent.started("first2");

        assertThat(orders(agent.handle(new AgentInput.Container(
                        new ContainerEvent.Failed(agent.container("first1"), "No such image.")))))
                .containsExactly("remove first1", "signal15 first2");
        assertThat(last("main1").message()).contains("Sidecar 'first1' did not start.", "No such image.");
    }

    @Test
    void shouldLaunchNothingIfTheGroupIsKilledWhileAFirstSidecarStarts() {
        launch("first1", "init1", "main1");
        agent.kill("main1");
        agent.restart("boot-1");

        assertThat(orders(agent.started("first1"))).containsExactly("signal15 first1");
        agent.exited("first1", SUCCESS);
        assertThat(names).allMatch(name -> agent.held(name).state() == TaskState.TASK_KILLED);
    }

    @Test
    void shouldStopAFirstSidecarAfterTheInitContainerThatUsesIt() {
        launch("first1", "init1", "main1");
        agent.started("first1");
        agent.started("init1");

        assertThat(orders(agent.kill("first1"))).containsExactly("signal15 init1");
        assertThat(orders(agent.exited("init1", SUCCESS))).containsExactly("remove init1", "signal15 first1");
    }

    private void runWithRestarts() {
        restartsAlone = true;
        run("main1", "sidecar1");
    }

    private TaskStatus last(String name) {
        return agent.held(name).pending().getLast();
    }

    private ContainerStatus.Restarts restarts() {
        return last("sidecar1").container().orElseThrow().restarts().orElseThrow();
    }

    private void run(String... members) {
        launch(members);
        names.forEach(agent::started);
    }

    private List<AgentOutput> launch(String... members) {
        names = List.of(members);
        var tasks = names.stream()
                .map(name -> EngineHarness.task(name).toBuilder()
                        .executor(Optional.of(EXECUTOR))
                        .container(container)
                        .restartsAlone(restartsAlone)
                        .maxCompletionTime(initTimeLimit.filter(limit -> name.startsWith("init")))
                        .group(names.stream().map(TaskId::new).toList())
                        .labels(new TreeMap<>(Map.of(
                                GroupMemberKind.LABEL,
                                name.replaceAll("\\d", "").replace("first", "sidecar"),
                                GroupMemberKind.FIRST_LABEL,
                                String.valueOf(name.startsWith("first")),
                                DrainConfig.LAST_LABEL,
                                String.valueOf(drainedLast))))
                        .build())
                .toList();
        return agent.say(new ToAgent.Launch(
                EngineHarness.FRAMEWORK, 1, tasks, LaunchTerms.UNSTATED, List.of(EXECUTOR.executorId())));
    }

    /** Returns what the runtimes are ordered to do with the members. */
    private List<String> orders(List<AgentOutput> outputs) {
        return outputs.stream()
                .flatMap(output ->
                        names.stream().flatMap(name -> order(output, name).map(verb -> verb + " " + name)))
                .toList();
    }

    private Stream<String> order(AgentOutput output, String name) {
        var config = agent.config(name);
        var id = config.containerId();
        return switch (output) {
            case AgentOutput.Launch launch when launch.config().equals(config) -> Stream.of("launch");
            case AgentOutput.Recover recover when recover.known().contains(config) -> Stream.of("recover");
            case AgentOutput.Signal signal
            when signal.containerId().equals(id) -> Stream.of("signal" + signal.signal());
            case AgentOutput.Remove remove when remove.containerId().equals(id) -> Stream.of("remove");
            default -> Stream.empty();
        };
    }
}
