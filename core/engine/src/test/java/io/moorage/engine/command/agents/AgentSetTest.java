package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.DrainConfig;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.ClusterAgent.State;
import io.moorage.api.scheduler.SchedulerCall.Acknowledge;
import io.moorage.api.scheduler.SchedulerEvent.AgentsChanged;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgentSetTest {
    private static final Ticket TICKET = new Ticket(7);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeFramework framework = new FakeFramework(scene, "logs")
            .labelled(ClusterAgent.LABEL, "true")
            .subscribe();

    private Map<AgentId, State> known() {
        var agents = new HashMap<AgentId, State>();
        for (var event : framework.heard(AgentsChanged.class)) {
            event.agents().forEach(one -> agents.put(one.id(), one.state()));
            event.removed().forEach(agents::remove);
        }
        return agents;
    }

    private AgentsChanged latest() {
        return framework.heard(AgentsChanged.class).getLast();
    }

    @Test
    void shouldSendNothingUntilAFrameworkOptsIn() {
        var other = scene.framework("web");
        scene.agent("host2");
        assertThat(other.heard(AgentsChanged.class)).isEmpty();

        other.labelled(ClusterAgent.LABEL, "true").update();

        assertThat(other.heard(AgentsChanged.class))
                .singleElement()
                .satisfies(event -> assertThat(event.agents()).hasSize(2));
    }

    @Test
    void shouldReportEachStateOfAnAgent() {
        assertThat(known()).isEqualTo(Map.of(agent.id(), State.ACTIVE));
        var task = framework.runs("t1", agent);
        agent.closeLink();
        assertThat(known()).containsEntry(agent.id(), State.DISCONNECTED);
        agent.register();
        scene.submit(new Command.DeactivateAgent(TICKET, agent.id()));
        assertThat(known()).containsEntry(agent.id(), State.DEACTIVATED);
        scene.submit(new Command.DrainAgent(TICKET, agent.id(), new DrainConfig(Optional.empty(), false)));
        assertThat(known()).containsEntry(agent.id(), State.DRAINING);
        var uuid = agent.says(framework.id(), task.taskId(), TaskState.TASK_KILLED);
        framework.call(new Acknowledge(task.taskId(), agent.id(), uuid));
        assertThat(known()).containsEntry(agent.id(), State.DRAINED);
        scene.submit(new Command.ReactivateAgent(TICKET, agent.id()));
        assertThat(known()).containsEntry(agent.id(), State.ACTIVE);
        scene.submit(new Command.MarkAgentGone(TICKET, agent.id()));
        assertThat(known()).isEmpty();
    }

    @Test
    void shouldSendOnlyTheAgentThatJoined() {
        var rack = new Value.Text("r1");

        new FakeAgent(scene, "host2").like("rack", rack).register();

        assertThat(latest().agents()).singleElement().satisfies(joined -> {
            assertThat(joined.hostname()).isEqualTo("host2");
            assertThat(joined.attributes()).containsEntry("rack", rack);
        });
    }

    @Test
    void shouldBeCompleteOnlyWhenANewLeaderAwaitsNoAgent() {
        scene.agent("never-returns");
        scene.takeOver();
        framework.forgetHeard().subscribe();
        agent.register();
        assertThat(known()).containsOnlyKeys(agent.id());
        assertThat(framework.heard(AgentsChanged.class)).noneMatch(AgentsChanged::complete);

        scene.advance(Duration.ofHours(1));

        assertThat(latest().complete()).isTrue();
    }

    @Test
    void shouldSplitALargeCluster() {
        for (int i = 0; i < AgentsChanged.AGENTS_MAX; i++) {
            scene.agent("more" + i);
        }

        framework.forgetHeard().subscribe();

        assertThat(framework.heard(AgentsChanged.class))
                .extracting(AgentsChanged::complete)
                .containsExactly(false, true);
        assertThat(known()).hasSize(AgentsChanged.AGENTS_MAX + 1);
    }

    @Test
    void shouldRejectAContainerWithItsImagesUserOnAnAgentWithoutAFirewall() {
        scene.protectServices(true);
        var info = new ContainerInfo(
                        "nginx", ContainerInfo.Network.BRIDGE, List.of(), List.of(), List.of(), false, false)
                .withImageUser(Optional.of(""));
        var task = TaskInfo.builder(new TaskId("root"), agent.id())
                .resources(Resources.of(1, 32, 0))
                .container(Optional.of(info))
                .build();

        framework.accept(framework.offerOf(agent), task);

        assertThat(framework.statuses("root")).singleElement().asString().contains("TASK_ERROR", "no working firewall");
    }

    @Test
    void shouldRejectATeamsServiceOnAnAgentWithoutAFirewall() {
        scene.protectServices(true);
        framework.stop();
        var services = new FakeFramework(scene, "services")
                .in("shop")
                .labelled(ServiceAddresses.LABEL, "true")
                .subscribe();
        var task = TaskInfo.builder(new TaskId("web"), agent.id())
                .resources(Resources.of(1, 32, 0))
                .build();

        services.accept(services.offerOf(agent), task);

        assertThat(services.statuses("web")).singleElement().asString().contains("TASK_ERROR", "no working firewall");
    }

    @Test
    void shouldReportAnAgentThatCannotProtectServicesWhileThePolicyAsksForIt() {
        scene.protectServices(true);
        assertThat(latest().agents().getFirst().missingRuntimes())
                .containsExactly(RuntimeStatus.PORT_FILTER, RuntimeStatus.CLOSED_PORTS, RuntimeStatus.FIREWALL);

        scene.protectServices(false);
        assertThat(latest().agents().getFirst().missingRuntimes())
                .containsExactly(RuntimeStatus.PORT_FILTER, RuntimeStatus.CLOSED_PORTS);
    }
}
