package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.FRAMEWORK;
import static io.moorage.agent.engine.EngineHarness.task;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.Role;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.demand.SharingLabels;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShortRunsTest {
    private static final FrameworkInfo PLAIN =
            new FrameworkInfo("f", "", List.of(Role.DEFAULT), Duration.ZERO, Set.of(), "", "");
    private static final LaunchTerms SHORT =
            LaunchTerms.of(Role.DEFAULT, SharingLabels.with(PLAIN, FrameworkProfile.SHORT_TASKS, "true"));

    private final EngineHarness harness = EngineHarness.registered();

    @Test
    void shouldReportABurstInOneMessageAndOneExchange() {
        launch(SHORT, "a", "b");

        var messages = messages(run("a", "b"));

        assertThat(messages).hasSize(1);
        assertThat(told(messages)).isEqualTo(">TASK_RUNNING(once) >TASK_FINISHED >TASK_RUNNING(once) >TASK_FINISHED");
        assertThat(EngineHarness.statuses(messages))
                .allMatch(status -> status.container().orElseThrow().pid() == 42);
        assertThat(told(harness.acknowledge("a"))).isEqualTo("+StatusAcknowledged");
        assertThat(harness.engine.image().taskCount()).isEqualTo(1);
    }

    @Test
    void shouldRepeatOnlyTheTerminalStatus() {
        launch(SHORT, "a");
        run("a");

        assertThat(told(harness.after(Duration.ofSeconds(10)))).isEqualTo(">TASK_FINISHED");
    }

    @Test
    void shouldWaitForTheAcknowledgementWithoutTheLabelOrOverMesosApi() {
        launch(LaunchTerms.of(Role.DEFAULT, PLAIN), "plain");
        launch(SHORT.withStartingState(true), "mesos");

        assertThat(told(messages(run("plain", "mesos")))).isEqualTo(">TASK_RUNNING >TASK_STARTING");
    }

    @Test
    void shouldNotOvertakeAnEarlierStatus() {
        launch(SHORT, "a");
        harness.handle(new AgentInput.Container(new ContainerEvent.Progress(harness.container("a"), "Fetching.")));

        assertThat(told(messages(run("a")))).isEqualTo(">TASK_STARTING");
    }

    @Test
    void shouldKeepTheStartWhileNoMasterIsConnected() {
        launch(SHORT, "a");
        harness.handle(new AgentInput.LinkClosed(harness.link));

        assertThat(told(run("a"))).contains("+Status:TASK_RUNNING", "+Status:TASK_FINISHED");
    }

    private void launch(LaunchTerms terms, String... ids) {
        for (var id : ids) {
            harness.say(new ToAgent.Launch(
                    FRAMEWORK, harness.engine.image().agentVersion(), List.of(task(id)), terms, List.of()));
        }
    }

    /** All start, and then all exit. */
    private List<AgentOutput> run(String... ids) {
        var events = new ArrayList<AgentInput>();
        for (var id : ids) {
            events.add(new AgentInput.Container(new ContainerEvent.Started(harness.container(id), 42, "")));
        }
        for (var id : ids) {
            events.add(new AgentInput.Container(
                    new ContainerEvent.Exited(harness.container(id), new ExitStatus.Exited(0), "")));
        }
        return new EventBatcher()
                .admit(events, harness.engine.image(), 0).stream()
                        .flatMap(input -> harness.handle(input).stream())
                        .toList();
    }

    private static List<AgentOutput> messages(List<AgentOutput> outputs) {
        var batch = new OutputBatch();
        outputs.forEach(batch::add);
        return batch.finish().stream()
                .filter(AgentOutput.Send.class::isInstance)
                .toList();
    }
}
