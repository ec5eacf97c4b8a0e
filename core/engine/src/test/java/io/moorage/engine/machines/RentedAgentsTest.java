package io.moorage.engine.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.machine.KeptAgent;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RentedAgentsTest {
    private final Scene scene = new Scene();
    private final Surveyor pools = new Surveyor(scene);
    private final FakeAgent agent = Surveyor.rented(scene, "m1").register();
    private final FakeFramework framework =
            new FakeFramework(scene, "jobs").in("shop").subscribe();

    private void end(TaskInfo task) {
        var uuid = agent.says(framework.id(), task.taskId(), TaskState.TASK_FINISHED);
        framework.call(new SchedulerCall.Acknowledge(task.taskId(), agent.id(), uuid));
    }

    @Test
    void shouldBeIdleFromTheAcknowledgementOfTheLastTask() {
        scene.agent("owned");
        assertThat(pools.survey().agents())
                .containsExactly(new RentedAgent(
                        agent.id(),
                        "m1",
                        "burst",
                        RentedAgent.State.ACTIVE,
                        Optional.of(Scene.BEGIN),
                        List.of(),
                        List.of()));
        var task = framework.runs("t", agent);
        assertThat(pools.agent(agent).allocated())
                .containsExactly(new RentedAgent.RoleAllocation(
                        new Role("shop"), task.resources().scalars()));

        var uuid = agent.says(framework.id(), task.taskId(), TaskState.TASK_FINISHED);
        scene.advance(Duration.ofSeconds(5));
        assertThat(pools.agent(agent).idleSince()).isEmpty();
        framework.call(new SchedulerCall.Acknowledge(task.taskId(), agent.id(), uuid));
        scene.advance(Duration.ofSeconds(5));

        assertThat(pools.agent(agent).idleSince()).contains(Scene.BEGIN.plusSeconds(5));
    }

    @Test
    void shouldRetireAnAgentThatRunsOnlyATaskOfEveryAgent() {
        var offer = framework.offerOf(agent);
        var shipper = NewTask.named("logs").on(offer).build().toBuilder()
                .labels(new TreeMap<>(Map.of(DrainConfig.LAST_LABEL, "true")))
                .build();
        framework.accept(offer, shipper).call(new SchedulerCall.Revive(Set.of()));
        assertThat(pools.agent(agent).idleSince()).contains(Scene.BEGIN);

        pools.retire(agent, Retirement.IF_IDLE);
        pools.retire(agent, Retirement.IF_IDLE);

        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.RETIRING);
        assertThat(agent.heard(ToAgent.Drain.class)).hasSize(1);
        assertThat(framework.offers()).isEmpty();
        end(shipper);
        assertThat(pools.isGone(agent)).isTrue();
        assertThat(pools.find(agent)).isEmpty();
    }

    @Test
    void shouldDrainABusyAgentOnlyIfToldSo() {
        var task = framework.runs("t", agent);
        pools.retire(agent, Retirement.IF_IDLE);
        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.ACTIVE);

        pools.framework()
                .call(new SchedulerCall.RetireAgent(agent.id(), Retirement.DRAIN, Optional.of(Duration.ofSeconds(-1))));

        assertThat(agent.heard(ToAgent.Drain.class))
                .containsExactly(
                        new ToAgent.Drain(Optional.of(new DrainConfig(Optional.of(Duration.ZERO), true)), List.of()));
        end(task);
        assertThat(pools.isGone(agent)).isTrue();
    }

    @Test
    void shouldNotRetireAnOwnedAgent() {
        var owned = scene.agent("owned");

        for (var retirement : Retirement.values()) {
            pools.retire(owned, retirement);
        }

        assertThat(scene.state().whyNotOffered(owned.id())).isEmpty();
    }

    @Test
    void shouldBeKeptByAFrameworkUntilItReportsOtherwise() {
        var batch = new FakeFramework(scene, "batch")
                .labelled(MachineLabels.KEEPS_AGENTS, "true")
                .subscribe();
        assertThat(pools.agent(agent).keptBy()).singleElement().asString().contains("has not reported");

        batch.call(new SchedulerCall.KeepAgents(List.of(new KeptAgent(agent.id(), "outputs"))));
        pools.retire(agent, Retirement.IF_IDLE);
        assertThat(pools.agent(agent).keptBy()).containsExactly("outputs");

        batch.call(new SchedulerCall.KeepAgents(List.of())).stop().subscribe();
        assertThat(pools.agent(agent).keptBy()).singleElement().asString().contains("has not reported");

        batch.call(new SchedulerCall.KeepAgents(List.of()));
        pools.retire(agent, Retirement.IF_IDLE);
        assertThat(pools.isGone(agent)).isTrue();
    }

    @Test
    void shouldBeKeptByAReservation() {
        var reserved = Resources.of(1, 0, 0).reserve(Reservation.dynamic(new Role("shop"), Optional.empty()));
        scene.submit(new Command.ConvertResources(new Ticket(1), agent.id(), new ResourceOperation.Reserve(reserved)));

        pools.retire(agent, Retirement.IF_IDLE);

        assertThat(pools.agent(agent).keptBy()).containsExactly("a reservation of role 'shop'");
    }

    @Test
    void shouldShowWhyAnAgentIsNotOffered() {
        agent.closeLink();
        pools.retire(agent, Retirement.IF_IDLE);
        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.DISCONNECTED);

        scene.submit(new Command.DeactivateAgent(new Ticket(1), agent.id()));

        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.DEACTIVATED);
    }

    @Test
    void shouldMarkAnAgentGoneThatDoesNotReturnAfterAFailover() {
        scene.takeOver();
        pools.framework().subscribe();
        assertThat(pools.survey().complete()).isFalse();
        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.DISCONNECTED);

        pools.retire(agent, Retirement.GONE);

        assertThat(pools.isGone(agent)).isTrue();
        assertThat(pools.survey().complete()).isTrue();
    }

    @Test
    void shouldNotBlameAnOperatorForAMachineThatVanished() {
        framework.runs("t1", agent);

        pools.retire(agent, Retirement.GONE);
        framework.call(new SchedulerCall.Reconcile(
                List.of(new SchedulerCall.TaskReference(new TaskId("t1"), Optional.of(agent.id())))));

        assertThat(framework.statuses("t1"))
                .filteredOn(status -> status.state() == TaskState.TASK_GONE_BY_OPERATOR)
                .hasSize(2)
                .allMatch(status -> status.message().endsWith("because its rented machine no longer exists."));
    }

    @Test
    void shouldBeReturnedOnlyOnceTheArchiveHasCaughtUpWithItsLastTask() {
        scene.submit(new Command.ArchiveProgress(0, Set.of()));
        var task = framework.runs("t", agent);
        long before = scene.turns().getLast().number();
        end(task);
        long after = scene.turns().getLast().number();

        pools.retire(agent, Retirement.IF_IDLE);
        scene.submit(new Command.ArchiveProgress(before, Set.of()));
        scene.submit(new Command.ArchiveProgress(after, Set.of(agent.id())));
        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.RETIRING);

        scene.submit(new Command.ArchiveProgress(after, Set.of()));
        assertThat(pools.isGone(agent)).isTrue();
    }

    @Test
    void shouldOfferASurplusAgentNoMoreAndReturnItOnceItIsIdle() {
        var task = framework.runs("t", agent);
        framework.call(new SchedulerCall.Revive(Set.of()));

        pools.retire(agent, Retirement.WHEN_IDLE);
        assertThat(framework.offers()).isEmpty();
        assertThat(agent.heard(ToAgent.Drain.class)).isEmpty();
        pools.retire(agent, Retirement.CANCEL);
        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.ACTIVE);

        pools.retire(agent, Retirement.WHEN_IDLE);
        end(task);
        pools.retire(agent, Retirement.WHEN_IDLE);
        assertThat(pools.isGone(agent)).isTrue();
    }

    @Test
    void shouldShowThatASurplusAgentIsLost() {
        framework.runs("t", agent);
        pools.retire(agent, Retirement.WHEN_IDLE);

        agent.closeLink();

        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.DISCONNECTED);
    }

    @Test
    void shouldNotCancelADrain() {
        framework.runs("t", agent);
        pools.retire(agent, Retirement.DRAIN);

        pools.retire(agent, Retirement.CANCEL);

        assertThat(pools.agent(agent).state()).isEqualTo(RentedAgent.State.RETIRING);
    }
}
