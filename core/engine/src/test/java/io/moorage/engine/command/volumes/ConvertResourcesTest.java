package io.moorage.engine.command.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceOperation;
import io.moorage.api.ResourceOperation.Create;
import io.moorage.api.ResourceOperation.Destroy;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.ResourceOperation.Unreserve;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.notice.ChangeText;
import io.moorage.engine.notice.Notice;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.turn.Turn;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Operations of operators; agents of a scene have 4 cpus, 1024 MiB and as much disk. */
class ConvertResourcesTest {
    private static final Ticket TICKET = new Ticket(7);
    private static final Reservation OF_WEB = Reservation.dynamic(new Role("web"), Optional.empty());
    private static final Resources RESERVED = Resources.of(1, 64, 100).reserve(OF_WEB);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");

    private Effect convert(ResourceOperation change) {
        scene.submit(new Command.ConvertResources(TICKET, agent.id(), change));
        return scene.answers().getLast();
    }

    private static void refused(Effect answer, RefusalCode code, String sentence) {
        assertThat(answer).isInstanceOfSatisfying(Effect.Refuse.class, refusal -> {
            assertThat(refusal.code()).isEqualTo(code);
            assertThat(refusal.sentence()).contains(sentence);
        });
    }

    private static Resources volume(String id) {
        var disk = new Disk(
                Optional.of(new Disk.Persistence(id, Optional.empty())),
                Optional.of(new Disk.Volume("data", Disk.Volume.Mode.RW)),
                Optional.empty());
        var kind = ResourceKind.reserved(OF_WEB).on(Optional.of(disk), false);
        return Resources.of(List.of(Resource.of(Resources.DISK, Scalar.of(60), kind)));
    }

    @Test
    void shouldKeepAgentAndReservationWhenCustomResourceShrinks() {
        // given
        var builtIn = agent.resources();
        var seat = Resources.NONE.with("seats", Scalar.of(1));
        agent.has(builtIn.plus(seat).plus(seat)).register();
        assertThat(convert(new Reserve(seat.reserve(OF_WEB)))).isEqualTo(new Effect.Confirm(TICKET));

        // when
        agent.has(builtIn).register();

        // then
        assertThat(scene.live(agent.id()).info().resources()).isEqualTo(builtIn.plus(seat.reserve(OF_WEB)));
    }

    @Test
    void shouldCountTheLostVolumesOfAGoneAgent() {
        // given
        convert(new Reserve(RESERVED));
        convert(new Create(volume("data")));

        // when
        scene.submit(new Command.MarkAgentGone(TICKET, agent.id()));

        // then
        assertThat(scene.turns())
                .flatMap(Turn::changes)
                .flatMap(ChangeText.of(scene.state().decided())::describe)
                .map(Notice::message)
                .contains("Agent 'host1' was marked gone, and the data of its 1 persistent volume is lost.");
    }

    @Test
    void shouldReserveCreateDestroyAndUnreserve() {
        // when
        assertThat(convert(new Reserve(RESERVED))).isEqualTo(new Effect.Confirm(TICKET));
        assertThat(convert(new Create(volume("data")))).isEqualTo(new Effect.Confirm(TICKET));

        // then
        var made = Resources.of(1, 64, 40).reserve(OF_WEB).plus(volume("data"));
        assertThat(agent.converted()).isEqualTo(made);
        assertThat(scene.live(agent.id()).info().resources().converted()).isEqualTo(made);
        scene.takeOver();
        agent.register();
        assertThat(scene.live(agent.id()).info().resources().converted()).isEqualTo(made);

        // when
        assertThat(convert(new Destroy(volume("data")))).isEqualTo(new Effect.Confirm(TICKET));
        assertThat(convert(new Unreserve(RESERVED))).isEqualTo(new Effect.Confirm(TICKET));

        // then
        assertThat(agent.converted()).isEqualTo(Resources.NONE);
    }

    @Test
    void shouldTakeBackTheOffersThatStandInTheWayAndNoOthers() {
        // given
        var framework = scene.framework("any");
        var other = scene.agent("host2");
        var inTheWay = framework.offerOf(agent);
        var elsewhere = framework.offerOf(other);

        // when
        convert(new Reserve(RESERVED));

        // then
        assertThat(framework.heard(Rescind.class)).containsExactly(new Rescind(inTheWay.id()));
        assertThat(framework.offers()).contains(elsewhere);
        assertThat(framework.offerOf(agent).resources())
                .isEqualTo(agent.resources().minus(RESERVED.flattened()));
        var owner = new FakeFramework(scene, "owner").in("web").subscribe();
        assertThat(owner.offerOf(agent).resources()).isEqualTo(RESERVED);
    }

    @Test
    void shouldLeaveOffersOfTheSameAgentAloneThatHoldNothingOfIt() {
        // given
        convert(new Reserve(RESERVED));
        var others = scene.framework("any");
        var owner = new FakeFramework(scene, "owner").in("web").subscribe();
        assertThat(owner.offerOf(agent).resources()).isEqualTo(RESERVED);

        // when
        convert(new Create(volume("data")));

        // then
        assertThat(owner.heard(Rescind.class)).hasSize(1);
        assertThat(others.heard(Rescind.class)).isEmpty();
        assertThat(owner.offerOf(agent).resources().persistentVolumes()).isEqualTo(volume("data"));
    }

    @Test
    void shouldGiveWhatIsReservedToAnotherRoleAtOnce() {
        // given
        convert(new Reserve(RESERVED));
        var owner = new FakeFramework(scene, "owner").in("web").subscribe();
        var heir = new FakeFramework(scene, "heir").in("db").subscribe();
        var inTheWay = owner.offerOf(agent);
        var ofDb = RESERVED.unreserve().reserve(Reservation.dynamic(new Role("db"), Optional.empty()));

        // when
        assertThat(convert(new Reserve(Optional.of(RESERVED), ofDb))).isEqualTo(new Effect.Confirm(TICKET));

        // then
        assertThat(owner.heard(Rescind.class)).containsExactly(new Rescind(inTheWay.id()));
        assertThat(agent.converted()).isEqualTo(ofDb);
        assertThat(heir.offerOf(agent).resources().converted()).isEqualTo(ofDb);
        refused(
                convert(new Reserve(Optional.of(RESERVED), ofDb)),
                RefusalCode.CALLER_INVALID,
                "Cannot reserve: the operation requires " + RESERVED);
    }

    @Test
    void shouldKeepWhoReserved() {
        // given
        var its = Resources.of(1, 0, 0).reserve(Reservation.dynamic(new Role("web"), Optional.of("ops")));

        // when
        convert(new Reserve(its));

        // then
        assertThat(agent.converted()).isEqualTo(its);
    }

    @Test
    void shouldNotTakeWhatTasksHold() {
        // given
        var framework = scene.framework("any");
        var offer = framework.offerOf(agent);
        framework.accept(
                offer,
                NewTask.named("t1").on(offer).with(Resources.of(3.5, 64, 0)).build());

        // when, then
        refused(convert(new Reserve(RESERVED)), RefusalCode.CALLER_STALE, "in use by tasks, and only");
        assertThat(framework.heard(Rescind.class)).isEmpty();
        assertThat(agent.converted()).isEqualTo(Resources.NONE);
    }

    @Test
    void shouldRefuseWhatMakesNoSense() {
        refused(
                convert(new Unreserve(RESERVED)),
                RefusalCode.CALLER_INVALID,
                "Cannot unreserve: the operation requires");
        refused(
                convert(new Reserve(Resources.of(99, 0, 0).reserve(OF_WEB))),
                RefusalCode.CALLER_INVALID,
                "Cannot reserve: the operation requires cpus:99");
        agent.closeLink();
        refused(
                convert(new Reserve(RESERVED)),
                RefusalCode.CALLER_STALE,
                "the agent is disconnected. Retry after it reconnects.");
    }
}
