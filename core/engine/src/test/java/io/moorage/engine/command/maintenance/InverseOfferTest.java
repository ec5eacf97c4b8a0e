package io.moorage.engine.command.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.InverseOffer;
import io.moorage.api.InverseOfferStatus;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.OfferId;
import io.moorage.api.TaskState;
import io.moorage.api.Unavailability;
import io.moorage.api.scheduler.SchedulerCall.AcceptInverseOffers;
import io.moorage.api.scheduler.SchedulerCall.DeclineInverseOffers;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerEvent.InverseOffers;
import io.moorage.api.scheduler.SchedulerEvent.RescindInverseOffer;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.InverseStanding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who is asked to leave an agent before its machine is maintained, until when, and again. */
class InverseOfferTest {
    private static final Unavailability TOMORROW =
            new Unavailability(Scene.BEGIN.plus(Duration.ofDays(1)), Optional.of(Duration.ofHours(1)));
    private static final Unavailability LATER =
            new Unavailability(Scene.BEGIN.plus(Duration.ofDays(2)), Optional.empty());
    private static final Filters MINUTE = new Filters(Duration.ofMinutes(1));

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeAgent other = scene.agent("host2");
    private final FakeFramework framework = scene.framework("web");

    private void schedule(Unavailability when, String... hosts) {
        var machines = Stream.of(hosts).map(MachineId::named).toList();
        scene.submit(new Command.UpdateMaintenanceSchedule(
                new Ticket(1), new MaintenanceSchedule(List.of(new MaintenanceWindow(machines, when)))));
    }

    private void cancel() {
        scene.submit(new Command.UpdateMaintenanceSchedule(new Ticket(2), MaintenanceSchedule.NONE));
    }

    private InverseOffer asked() {
        assertThat(framework.inverseOffers()).hasSize(1);
        return framework.inverseOffers().getFirst();
    }

    private Optional<InverseOfferStatus> status() {
        return scene.state()
                .live()
                .inverseOffers()
                .find(agent.id(), framework.id())
                .map(InverseStanding::status);
    }

    private List<OfferId> rescinded() {
        return framework.heard(RescindInverseOffer.class).stream()
                .map(RescindInverseOffer::inverseOfferId)
                .toList();
    }

    @Test
    void shouldAskInOneEventWhoeverRunsSomethingThere() {
        // given
        framework.runs("t1", agent);
        framework.runs("t2", other);
        var idle = scene.framework("idle");

        // when
        schedule(TOMORROW, "host1", "host2", "host3");

        // then
        assertThat(framework.heard(InverseOffers.class))
                .singleElement()
                .satisfies(event -> assertThat(event.inverseOffers())
                        .extracting(InverseOffer::agentId)
                        .containsExactlyInAnyOrder(agent.id(), other.id()));
        assertThat(framework.inverseOffers()).allSatisfy(offer -> {
            assertThat(offer.frameworkId()).isEqualTo(framework.id());
            assertThat(offer.unavailability()).isEqualTo(TOMORROW);
        });
        assertThat(status()).contains(InverseOfferStatus.UNKNOWN);
        assertThat(idle.heard(InverseOffers.class)).isEmpty();
    }

    @Test
    void shouldAskWhoStartsSomethingThereLater() {
        // given
        schedule(TOMORROW, "host1");

        // when
        framework.runs("t1", agent);
        framework.runs("t2", agent);

        // then
        assertThat(framework.heard(InverseOffers.class)).hasSize(1);
        assertThat(asked().agentId()).isEqualTo(agent.id());
    }

    @Test
    void shouldAskAgainAfterTheFiltersOfAnAnswer() {
        // given
        framework.runs("t1", agent);
        schedule(TOMORROW, "host1");
        var first = asked().id();

        // when
        framework.call(new DeclineInverseOffers(List.of(first, new OfferId("nothing")), MINUTE));
        scene.advance(Duration.ofSeconds(59));

        // then
        assertThat(status()).contains(InverseOfferStatus.DECLINE);
        assertThat(framework.inverseOffers()).isEmpty();

        // when
        scene.advance(Duration.ofSeconds(1));
        var second = asked().id();
        framework.call(new AcceptInverseOffers(List.of(second), Filters.NONE));

        // then: the status is of the newest answer, and nobody is asked again at once
        assertThat(second).isNotEqualTo(first);
        assertThat(status()).contains(InverseOfferStatus.ACCEPT);
        assertThat(framework.inverseOffers()).isEmpty();
        scene.advance(Duration.ofSeconds(1));
        assertThat(asked().id()).isNotIn(first, second);
        assertThat(status()).contains(InverseOfferStatus.ACCEPT);

        // when: an answer to what is over
        framework.call(new DeclineInverseOffers(List.of(second), MINUTE));

        // then
        assertThat(status()).contains(InverseOfferStatus.ACCEPT);
    }

    @Test
    void shouldAskAgainAtOnceWhoRevives() {
        // given
        framework.runs("t1", agent);
        schedule(TOMORROW, "host1");
        framework.call(new AcceptInverseOffers(List.of(asked().id()), MINUTE));

        // when
        framework.call(new Revive(Set.of()));

        // then
        assertThat(asked().agentId()).isEqualTo(agent.id());
    }

    @Test
    void shouldTakeNoAnswerFromOthers() {
        // given
        framework.runs("t1", agent);
        schedule(TOMORROW, "host1");

        // when
        scene.framework("stranger").call(new AcceptInverseOffers(List.of(asked().id()), MINUTE));

        // then
        assertThat(status()).contains(InverseOfferStatus.UNKNOWN);
    }

    @Test
    void shouldRescindWhenAnotherWindowIsPlannedOrNone() {
        // given
        framework.runs("t1", agent);
        schedule(TOMORROW, "host1");
        var first = asked().id();

        // when
        schedule(LATER, "host1");

        // then
        assertThat(rescinded()).containsExactly(first);
        assertThat(asked().unavailability()).isEqualTo(LATER);

        // when
        framework.call(new AcceptInverseOffers(List.of(asked().id()), MINUTE));
        schedule(TOMORROW, "host1");

        // then: what was said of another window counts no more
        assertThat(status()).contains(InverseOfferStatus.UNKNOWN);
        var third = asked().id();

        // when
        cancel();

        // then
        assertThat(rescinded()).containsExactly(first, third);
        assertThat(scene.state().live().inverseOffers().isEmpty()).isTrue();
    }

    @Test
    void shouldRescindWhenTheFrameworkHasNothingLeftThereAndKeepWhatItSaid() {
        // given
        var task = framework.runs("t1", agent);
        schedule(TOMORROW, "host1");
        framework.call(new AcceptInverseOffers(List.of(asked().id()), Filters.NONE));
        scene.advance(Duration.ofSeconds(1));
        var open = asked().id();

        // when
        agent.says(framework.id(), task.taskId(), TaskState.TASK_FINISHED);

        // then
        assertThat(rescinded()).containsExactly(open);
        assertThat(framework.inverseOffers()).isEmpty();
        assertThat(status()).contains(InverseOfferStatus.ACCEPT);

        // when
        cancel();

        // then
        assertThat(status()).isEmpty();
    }

    @Test
    void shouldRescindWhileTheAgentIsAway() {
        // given
        framework.runs("t1", agent);
        schedule(TOMORROW, "host1");
        var first = asked().id();

        // when
        agent.closeLink();

        // then
        assertThat(rescinded()).containsExactly(first);
        assertThat(framework.inverseOffers()).isEmpty();

        // when
        agent.register();

        // then
        assertThat(asked().id()).isNotEqualTo(first);

        // when
        scene.submit(new Command.MarkAgentGone(new Ticket(3), agent.id()));

        // then
        assertThat(framework.inverseOffers()).isEmpty();
        assertThat(scene.state().live().inverseOffers().isEmpty()).isTrue();
    }

    @Test
    void shouldAskANewIncarnationAndANewLeaderAnew() {
        // given
        framework.runs("t1", agent);
        schedule(TOMORROW, "host1");
        var first = asked().id();
        framework.call(new AcceptInverseOffers(List.of(first), MINUTE));

        // when
        framework.stop();

        // then
        assertThat(status()).contains(InverseOfferStatus.ACCEPT);

        // when
        framework.subscribe();

        // then
        var second = asked().id();
        assertThat(second).isNotEqualTo(first);

        // when
        scene.takeOver();
        agent.register();
        framework.subscribe();

        // then
        assertThat(asked().id()).isNotIn(first, second);
        assertThat(status()).contains(InverseOfferStatus.UNKNOWN);
        assertThat(rescinded()).isEmpty();
    }

    @Test
    void shouldForgetAFrameworkThatIsOver() {
        // given
        framework.runs("t1", agent);
        schedule(TOMORROW, "host1");

        // when
        scene.submit(new Command.TearDownFramework(new Ticket(4), framework.id()));

        // then
        assertThat(scene.state().live().inverseOffers().isEmpty()).isTrue();
    }
}
