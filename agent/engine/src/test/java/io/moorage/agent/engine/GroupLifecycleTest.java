package io.moorage.agent.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DrainConfig;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A task's name is its kind and a digit. The default grace period is 3 s. */
class GroupLifecycleTest {
    private static final ExecutorInfo EXECUTOR = ExecutorInfo.builtIn(new ExecutorId("e"), Resources.NONE);
    private static final ExitStatus SUCCESS = new ExitStatus.Exited(0);

    private final EngineHarness agent = EngineHarness.registered();
    private List<String> names = List.of();
    private boolean drainedLast;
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

        assertThat(orders(agent.say(new ToAgent.Drain(Optional.of(new DrainConfig(Optional.empty(), false))))))
                .isEmpty();
        assertThat(orders(agent.exited("other", SUCCESS)))
                .containsExactlyInAnyOrder("signal15 main1", "signal15 main2");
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
                        .group(names.stream().map(TaskId::new).toList())
                        .labels(new TreeMap<>(Map.of(
                                GroupMemberKind.LABEL,
                                name.replaceAll("\\d", ""),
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
