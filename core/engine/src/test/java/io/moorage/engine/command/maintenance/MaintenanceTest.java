package io.moorage.engine.command.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.MachineId;
import io.moorage.api.MachineMode;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Offer;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.Unavailability;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.api.scheduler.SchedulerEvent.Recovered;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Effect.Refuse;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MaintenanceTest {
    private static final Ticket TICKET = new Ticket(7);
    private static final Unavailability TOMORROW =
            new Unavailability(Instant.parse("2030-01-01T00:00:00Z"), Optional.of(Duration.ofHours(1)));
    private static final MachineId HOST1 = MachineId.named("host1");

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeAgent other = scene.agent("host2");
    private final FakeFramework framework = scene.framework("web");

    private void schedule(MachineId... machines) {
        scene.submit(new Command.UpdateMaintenanceSchedule(
                TICKET, new MaintenanceSchedule(List.of(new MaintenanceWindow(List.of(machines), TOMORROW)))));
    }

    private void down(MachineId... machines) {
        scene.submit(new Command.StartMaintenance(TICKET, List.of(machines)));
    }

    private void up(MachineId... machines) {
        scene.submit(new Command.StopMaintenance(TICKET, List.of(machines)));
    }

    private MachineMode mode(MachineId machine) {
        return scene.state().decided().maintenance().mode(machine);
    }

    private Standing standing() {
        return scene.state().decided().agent(agent.id()).orElseThrow().standing();
    }

    private void confirmed() {
        assertThat(scene.answers().getLast()).isEqualTo(new Effect.Confirm(TICKET));
    }

    private void refused(String sentence) {
        assertThat(scene.answers().getLast()).isInstanceOfSatisfying(Refuse.class, refusal -> {
            assertThat(refusal.code()).isEqualTo(RefusalCode.CALLER_INVALID);
            assertThat(refusal.sentence()).contains(sentence);
        });
    }

    @Test
    void shouldReplaceTheWholeScheduleAndRescindWhatIsOfferedThere() {
        // given
        var offer = framework.offerOf(agent);
        var elsewhere = framework.offerOf(other);

        // when
        schedule(HOST1);

        // then
        confirmed();
        assertThat(mode(HOST1)).isEqualTo(MachineMode.DRAINING);
        assertThat(framework.heard(Rescind.class))
                .contains(new Rescind(offer.id()))
                .doesNotContain(new Rescind(elsewhere.id()));

        // when
        schedule(MachineId.named("HOST2"));

        // then
        assertThat(mode(HOST1)).isEqualTo(MachineMode.UP);
        assertThat(mode(MachineId.named("host2"))).isEqualTo(MachineMode.DRAINING);
        scene.takeOver();
        assertThat(mode(MachineId.named("host2"))).isEqualTo(MachineMode.DRAINING);
    }

    @Test
    void shouldTakeDownOnlyWhatIsPlannedAndBringUpOnlyWhatIsDown() {
        // when, then
        down(HOST1);
        refused("Cannot take machine 'host1' down: it is not scheduled for maintenance.");
        schedule(HOST1, MachineId.named("host2"));
        up(HOST1);
        refused("Cannot bring machine 'host1' up: it is not down.");
        down(HOST1);
        confirmed();
        down(HOST1);
        confirmed();
        schedule(MachineId.named("host2"));
        refused("Cannot remove machine 'host1' from the schedule: it is down.");
        assertThat(mode(HOST1)).isEqualTo(MachineMode.DOWN);

        // when
        up(HOST1);

        // then
        assertThat(mode(HOST1)).isEqualTo(MachineMode.UP);
        assertThat(mode(MachineId.named("host2"))).isEqualTo(MachineMode.DRAINING);
    }

    @Test
    void shouldEndTheTasksOfAMachineThatIsTakenDown() {
        // given
        framework.runs("t1", agent);
        schedule(HOST1);

        // when
        down(HOST1);

        // then
        assertThat(framework.statuses("t1").getLast()).satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_GONE_BY_OPERATOR);
            assertThat(status.reason()).contains(StatusReason.AGENT_REMOVED_BY_OPERATOR);
        });
        assertThat(agent.heard(ToAgent.Drain.class).getLast().config())
                .contains(new DrainConfig(Optional.empty(), true));
        assertThat(agent.heard(ToAgent.Refused.class))
                .singleElement()
                .satisfies(refused -> assertThat(refused.fatal()).isFalse());
        assertThat(scene.linked(agent.session())).isFalse();
        assertThat(scene.state().agents()).hasSize(1);
        assertThat(scene.state().whyNotOffered(agent.id()))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("is down for maintenance. Run 'moor maintenance up"));

        // when
        framework.call(new Reconcile(List.of(new TaskReference(new TaskId("t1"), Optional.of(agent.id())))));

        // then
        assertThat(framework.statesOf("t1")).endsWith(TaskState.TASK_GONE_BY_OPERATOR);
    }

    @Test
    void shouldTakeAnAgentBackOnlyWhenItsMachineIsUpAndItsTasksHaveEnded() {
        // given
        framework.runs("t1", agent);
        schedule(HOST1);
        down(HOST1);
        scene.takeOver();
        assertThat(scene.state().live().awaited()).doesNotContainKey(agent.id());

        // when
        agent.forgetHeard().register();

        // then
        assertThat(agent.heard(ToAgent.Refused.class))
                .singleElement()
                .satisfies(
                        refused -> assertThat(refused.sentence()).contains("Machine 'host1' is down for maintenance"));
        assertThat(agent.heard(ToAgent.Registered.class)).isEmpty();

        // when
        up(HOST1);
        agent.forgetHeard().register();

        // then
        assertThat(agent.heard(ToAgent.Refused.class))
                .singleElement()
                .satisfies(refused ->
                        assertThat(refused.sentence()).contains("killed the tasks that were reported as terminated"));
        assertThat(standing()).isEqualTo(Standing.DOWN);

        // when
        agent.losesTasks().forgetHeard().register();

        // then
        assertThat(agent.heard(ToAgent.Registered.class)).hasSize(1);
        assertThat(standing()).isEqualTo(Standing.ADMITTED);
        framework.subscribe();
        assertThat(framework.offers()).extracting(Offer::agentId).containsExactly(agent.id());
    }

    @Test
    void shouldTakeDownAnAgentThatCameWhileItsMachineWasDown() {
        // given: it was away, and its address was not known
        var machine = new MachineId(Optional.of("host1"), Optional.of("10.0.0.1"));
        scene.takeOver();
        schedule(machine);
        down(machine);
        assertThat(standing()).isEqualTo(Standing.ADMITTED);

        // when
        agent.forgetHeard().register();

        // then
        assertThat(standing()).isEqualTo(Standing.DOWN);
        assertThat(agent.heard(ToAgent.Refused.class)).hasSize(1);

        // when: a new one on the same machine
        var stranger = new FakeAgent(scene, "host1").register();

        // then
        assertThat(stranger.heard(ToAgent.Refused.class)).hasSize(1);
        assertThat(stranger.admitted()).isFalse();
    }

    @Test
    void shouldKnowTheFateOfAllWhenTheLastThatAreAwaitedAreTakenDownTogether() {
        // given
        schedule(HOST1, MachineId.named("host2"));
        scene.takeOver();
        framework.subscribe();
        int before = framework.heard(Recovered.class).size();

        // when
        down(HOST1, MachineId.named("host2"));

        // then
        assertThat(scene.state().live().awaited()).isEmpty();
        assertThat(framework.heard(Recovered.class)).hasSize(before + 1);
    }

    @Test
    void shouldKeepWhatIsReservedThere() {
        // given
        var owner = new FakeFramework(scene, "owner").in("eng").subscribe();
        framework.stop();
        var reserved = Resources.of(1, 64, 0).reserve(Reservation.dynamic(new Role("eng"), Optional.empty()));
        owner.convert(owner.offerOf(agent), new Reserve(reserved));
        schedule(HOST1);

        // when
        down(HOST1);
        up(HOST1);
        agent.register();

        // then
        assertThat(scene.state()
                        .agent(agent.id())
                        .orElseThrow()
                        .info()
                        .resources()
                        .converted())
                .isEqualTo(reserved);
    }

    @Test
    void shouldSettleKillsOfWhatRanThere() {
        // given
        var task = framework.runs("t1", agent);
        framework.call(new Kill(task.taskId(), Optional.of(agent.id()), Optional.empty()));
        schedule(HOST1);

        // when
        down(HOST1);

        // then
        assertThat(scene.state().decided().killIntents()).isEmpty();

        // when
        framework.call(new Kill(task.taskId(), Optional.of(agent.id()), Optional.empty()));

        // then
        assertThat(scene.state().decided().killIntents()).isEmpty();
        assertThat(framework.statesOf("t1")).endsWith(TaskState.TASK_GONE_BY_OPERATOR);
    }

    private List<TaskKey> toldTo(FakeAgent agent) {
        return agent.heard(ToAgent.Drain.class).getLast().told();
    }

    @Test
    void shouldTellOneEndOfATaskThatRanThere() {
        // given
        var task = framework.runs("t1", agent);
        var key = new TaskKey(framework.id(), task.taskId());
        schedule(HOST1);

        // when
        down(HOST1);

        // then
        assertThat(toldTo(agent)).containsExactly(key);

        // when: it heard nothing, its task ended meanwhile, and another master leads
        agent.holds(framework.id(), task, TaskState.TASK_KILLED);
        up(HOST1);
        scene.takeOver();
        agent.forgetHeard().register();

        // then
        assertThat(agent.heard(ToAgent.Registered.class)).isEmpty();
        assertThat(toldTo(agent)).containsExactly(key);

        // when
        agent.forgetHeard().register();

        // then
        assertThat(agent.heard(ToAgent.Registered.class)).hasSize(1);
        assertThat(scene.state().decided().agent(agent.id()).orElseThrow().told())
                .isEmpty();
        assertThat(framework.statesOf("t1")).endsWith(TaskState.TASK_GONE_BY_OPERATOR);
    }

    @Test
    void shouldLeaveItToTheAgentToTellWhoWasAwayOfAnEnd() {
        // given
        framework.runs("t1", agent);
        framework.stop();
        schedule(HOST1);

        // when
        down(HOST1);

        // then
        assertThat(toldTo(agent)).isEmpty();
    }

    @Test
    void shouldStillTellHowATaskEndedBeforeItsMachineWasTakenDown() {
        // given
        var task = framework.runs("t1", agent);
        agent.says(framework.id(), task.taskId(), TaskState.TASK_FINISHED);
        schedule(HOST1);

        // when
        down(HOST1);
        up(HOST1);
        agent.forgetHeard().register();

        // then
        assertThat(agent.heard(ToAgent.Registered.class)).hasSize(1);
        assertThat(framework.statesOf("t1"))
                .endsWith(TaskState.TASK_FINISHED)
                .doesNotContain(TaskState.TASK_GONE_BY_OPERATOR);
    }
}
