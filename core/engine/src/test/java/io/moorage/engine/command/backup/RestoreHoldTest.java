package io.moorage.engine.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.DrainConfig;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.Unavailability;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.CborChanges;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.PageAppliers;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.link.ToAgent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestoreHoldTest {
    private static final ClusterId ORIGINAL = new ClusterId("11111111-2222-4333-8444-555555555555");
    private static final Ticket TICKET = new Ticket(7);
    private static final DrainConfig DRAIN = new DrainConfig(Optional.empty(), false);
    private static final Resources RESERVED =
            Resources.of(1, 64, 100).reserve(Reservation.dynamic(new Role("db"), Optional.empty()));

    private final Scene scene = new Scene().replaceRegistry(ORIGINAL, List.of());
    private final FakeAgent agent = scene.agent("host1");
    private final FakeFramework web = scene.framework("web");

    private List<byte[]> backup() {
        return BackupCommands.of(scene.state(), scene.now(), new CborChanges()).toList();
    }

    private void restore(List<byte[]> backup) {
        scene.advance(Duration.ofSeconds(1)).replaceRegistry(ClusterLineage.successor(ORIGINAL, scene.now()), backup);
        agent.forgetHeard();
        web.forgetHeard();
    }

    private void confirm() {
        scene.submit(new Command.ConfirmRestore(TICKET, RestoreHold.confirmationCode(scene.state())));
    }

    private void assertRejected(Command command, RefusalCode code) {
        assertThat(scene.submit(command).answers().getLast())
                .isInstanceOfSatisfying(
                        Effect.Refuse.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    @Test
    void shouldWithholdOffersAndKillsAcrossAFailoverUntilConfirmed() {
        // given
        var backup = backup();
        var task = web.runs("newer", agent);
        restore(backup);
        agent.register();
        web.subscribe();
        assertThat(web.statesOf("newer")).containsExactly(TaskState.TASK_RUNNING);

        // when
        web.call(new SchedulerCall.Kill(task.taskId(), Optional.empty(), Optional.empty()));
        scene.takeOver();
        agent.register();
        web.subscribe();

        // then
        assertThat(agent.heard(ToAgent.Kill.class)).isEmpty();
        assertThat(web.heard(SchedulerEvent.Offers.class)).isEmpty();
        var question = new Question(new Question.Subject.OfRole(Role.DEFAULT), Optional.empty(), Resources.NONE);
        assertThat(scene.explain(question).orElseThrow().toString()).contains(RestoreHold.MESSAGE);
        confirm();
        assertThat(agent.heard(ToAgent.Kill.class)).hasSize(1);
        assertThat(web.offers()).hasSize(1);
        assertThat(scene.takeOver().state().decided().held()).isFalse();
    }

    @Test
    void shouldGiveUpNoAgentOrFrameworkDuringTheHold() {
        // given
        var framework = web.id();
        restore(backup());

        // when
        scene.advance(Duration.ofDays(30));

        // then
        assertThat(scene.state().live().awaited()).containsKey(agent.id());
        confirm();
        scene.advance(Duration.ofSeconds(1));
        assertThat(scene.state().decided().agents().get(agent.id()).standing())
                .isEqualTo(AdmittedAgent.Standing.UNREACHABLE);
        assertThat(scene.state().decided().frameworks().get(framework).tornDownAt())
                .isEmpty();
    }

    @Test
    void shouldAdoptANewerAgentWithItsReservationsAndNotReuseItsId() {
        // given
        var backup = backup();
        var newer = scene.agent("host2");
        scene.submit(new Command.ConvertResources(TICKET, newer.id(), new ResourceOperation.Reserve(RESERVED)));
        restore(backup);

        // when
        var newest = scene.agent("host3");
        newer.register();

        // then
        assertThat(newest.id()).isNotEqualTo(newer.id());
        assertThat(newer.converted()).isEqualTo(RESERVED);
        assertThat(scene.live(newer.id()).info().resources().converted()).isEqualTo(RESERVED);
        assertThat(scene.state().decided().hold().orElseThrow().differences()).hasSize(2);
        assertThat(newer.forgetsConverted().register().converted())
                .as("the registry wins from now on")
                .isEqualTo(RESERVED);
    }

    @Test
    void shouldKeepTheHoldInSnapshotsAndGridPages() throws IOException {
        // given
        var backup = backup();
        var newer = scene.agent("host2");
        restore(backup);
        newer.register();
        scene.submit(new Command.AllowRestoreEdits(TICKET));

        // when
        var snapshot = new ByteArrayOutputStream();
        scene.registry().image().snapshot().writeTo(snapshot);
        var copy = new DecidedImage(new CborChanges());
        copy.readFrom(new ByteArrayInputStream(snapshot.toByteArray()));

        // then
        assertThat(copy.decided().hold())
                .isPresent()
                .isEqualTo(scene.state().decided().hold());
        assertThat(PageAppliers.assemble(PageAppliers.pagesOf(scene.state()).values())
                        .decided()
                        .hold())
                .isEqualTo(copy.decided().hold());
    }

    @Test
    void shouldKeepANewerFrameworksTasksUntilItsTimeoutAfterTheConfirmation() {
        // given
        web.stop();
        var backup = backup();
        scene.framework("newer").runs("task", agent);
        restore(backup);

        // when
        agent.register();
        scene.advance(Duration.ofHours(1));
        confirm();
        scene.advance(Duration.ofMinutes(9));

        // then
        assertThat(agent.heard(ToAgent.ShutdownFramework.class)).isEmpty();
        scene.advance(Duration.ofMinutes(2));
        assertThat(agent.heard(ToAgent.ShutdownFramework.class)).hasSize(1);
    }

    @Test
    void shouldPostponeATeardownFromTheBackup() {
        // given
        web.runs("task", agent);
        scene.submit(new Command.TearDownFramework(TICKET, web.id()));
        restore(backup());

        // when
        agent.register();

        // then
        assertThat(agent.heard(ToAgent.ShutdownFramework.class)).isEmpty();
        confirm();
        assertThat(agent.heard(ToAgent.ShutdownFramework.class)).hasSize(1);
    }

    @Test
    void shouldNotRepeatADrainOrMaintenanceThatHasEnded() {
        // given
        var machines = List.of(MachineId.named("host1"));
        scene.submit(new Command.DrainAgent(TICKET, agent.id(), DRAIN));
        scene.submit(new Command.UpdateMaintenanceSchedule(
                TICKET,
                new MaintenanceSchedule(
                        List.of(new MaintenanceWindow(machines, new Unavailability(Scene.BEGIN, Optional.empty()))))));
        scene.submit(new Command.StartMaintenance(TICKET, machines));
        var backup = backup();
        scene.submit(new Command.StopMaintenance(TICKET, machines));
        agent.register();
        scene.submit(new Command.ReactivateAgent(TICKET, agent.id()));
        web.runs("task", agent);
        restore(backup);

        // when
        agent.register();
        confirm();

        // then
        assertThat(agent.heard(ToAgent.Drain.class)).isEmpty();
        assertThat(scene.live(agent.id()).tasks()).hasSize(1);
    }

    @Test
    void shouldKeepANewerDrain() {
        // given
        var backup = backup();
        scene.submit(new Command.DrainAgent(TICKET, agent.id(), DRAIN));
        restore(backup);

        // when
        agent.register();
        confirm();

        // then
        assertThat(scene.state().decided().agents().get(agent.id()).withheld().orElseThrow())
                .contains("is drained");
    }

    @Test
    void shouldRejectDestructiveCommandsAndAnOutdatedCode() {
        // given
        var framework = web.id();
        restore(backup());
        var code = RestoreHold.confirmationCode(scene.state());

        // when
        agent.register();

        // then
        assertRejected(new Command.ConfirmRestore(TICKET, code), RefusalCode.CALLER_STALE);
        Stream.of(
                        new Command.TearDownFramework(TICKET, framework),
                        new Command.DrainAgent(TICKET, agent.id(), DRAIN),
                        new Command.MarkAgentGone(TICKET, agent.id()),
                        new Command.StartMaintenance(TICKET, List.of()),
                        new Command.ConvertResources(TICKET, agent.id(), new ResourceOperation.Unreserve(RESERVED)))
                .forEach(command -> assertRejected(command, RefusalCode.OPERATOR_RESTORE_HOLD));
    }

    @Test
    void shouldRejectAnUnrelatedClusterAndAnotherAgentsCertificate() {
        // given
        agent.shows("host1").register();
        restore(backup());

        // when
        var foreign = new FakeAgent(scene, "host2")
                .claims(new AgentId("other"), new ClusterId("11111111-2222-4333-8444-666666666666"))
                .register();
        agent.shows("other").register();

        // then
        assertThat(foreign.heard(ToAgent.Refused.class)).hasSize(1);
        assertThat(agent.heard(ToAgent.Refused.class)).hasSize(1);
        assertThat(scene.state().agents()).isEmpty();
    }
}
