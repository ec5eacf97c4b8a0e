package io.moorage.engine.command.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferTerms;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.LiveFramework;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Frameworks that no plugin has: a stream speaks for each. */
@Tag("slow")
class FrameworkStreamTest {
    private static final Role ROLE = new Role("web");
    private static final FrameworkId ID = new FrameworkId("mine");

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private long streams = 100;

    private static FrameworkInfo info(Duration failover) {
        return new FrameworkInfo(
                "web", "", List.of(ROLE), failover, Set.of(FrameworkCapability.PARTITION_AWARE), "", "");
    }

    private Incarnation subscribe(Optional<FrameworkId> id, FrameworkInfo info) {
        var incarnation = new Incarnation(scene.epoch(), ++streams);
        scene.submit(new Command.SubscribeFramework(incarnation, id, info, Set.of()));
        return incarnation;
    }

    private List<SchedulerEvent> heard(Incarnation incarnation) {
        return scene.turns().stream()
                .flatMap(turn -> turn.effects().stream())
                .flatMap(effect -> effect instanceof SendToFramework told
                                && told.incarnation().equals(incarnation)
                        ? Stream.of(told.event())
                        : Stream.empty())
                .toList();
    }

    private Optional<Incarnation> speaker(FrameworkId id) {
        return scene.state().live().framework(id).flatMap(LiveFramework::incarnation);
    }

    private void call(Incarnation incarnation, Optional<Ticket> ticket, SchedulerCall... calls) {
        scene.submit(new Command.FrameworkBatch(ID, incarnation, Batch.of(calls), Map.of(), ticket));
    }

    @Test
    void shouldSubscribeWithANewIdOrWithOneThatNobodyKnows() {
        // when
        var fresh = subscribe(Optional.empty(), info(Duration.ZERO));
        var named = subscribe(Optional.of(ID), info(Duration.ZERO));

        // then
        assertThat(heard(fresh)).hasSize(1).first().isInstanceOf(SchedulerEvent.Subscribed.class);
        assertThat(heard(named)).containsExactly(new SchedulerEvent.Subscribed(ID));
        assertThat(scene.state().decided().framework(ID).flatMap(DecidedFramework::plugin))
                .isEmpty();
    }

    @Test
    void shouldNotGiveAnIdThatAFrameworkChoseItself() {
        // given
        var next = "%s-F%d"
                .formatted(
                        scene.epoch().clusterId().value(),
                        scene.state().decided().nextFrameworkNumber() + 1);
        subscribe(Optional.of(new FrameworkId(next)), info(Duration.ZERO));

        // when
        var fresh = subscribe(Optional.empty(), info(Duration.ZERO));

        // then
        assertThat(heard(fresh)).doesNotContain(new SchedulerEvent.Subscribed(new FrameworkId(next)));
        assertThat(heard(fresh)).hasSize(1);
    }

    @Test
    void shouldLetTheNewestStreamSpeak() {
        // given
        var first = subscribe(Optional.of(ID), info(Duration.ZERO));

        // when
        var second = subscribe(Optional.of(ID), info(Duration.ZERO));
        scene.submit(new Command.FrameworkStopped(first));

        // then
        assertThat(heard(first)).endsWith(new SchedulerEvent.Error("Framework failed over"));
        assertThat(speaker(ID)).contains(second);
        assertThat(scene.state().decided().framework(ID).flatMap(DecidedFramework::tornDownAt))
                .isEmpty();
    }

    @Test
    void shouldLetOnlyItsOwnPrincipalSpeakForAFramework() {
        // given: one that nobody asked who it is may say so later
        subscribe(Optional.of(ID), info(Duration.ofHours(1)));
        var its = subscribe(Optional.of(ID), info(Duration.ofHours(1)).ofPrincipal(Optional.of("ann")));

        // when
        var other = subscribe(Optional.of(ID), info(Duration.ofHours(1)).ofPrincipal(Optional.of("bob")));

        // then
        assertThat(heard(other)).hasSize(1).first().isInstanceOf(SchedulerEvent.Error.class);
        assertThat(speaker(ID)).contains(its);
    }

    @Test
    void shouldTearDownAFrameworkThatDoesNotReturnInItsTime() {
        // given
        var stream = subscribe(Optional.of(ID), info(Duration.ofMinutes(1)));

        // when
        scene.submit(new Command.FrameworkStopped(stream));

        // then
        assertThat(speaker(ID)).isEmpty();
        scene.advance(Duration.ofMinutes(1).minusMillis(1));
        assertThat(scene.state().decided().framework(ID).flatMap(DecidedFramework::tornDownAt))
                .isEmpty();
        scene.advance(Duration.ofMillis(1));
        var late = subscribe(Optional.of(ID), info(Duration.ZERO));
        assertThat(heard(late)).containsExactly(new SchedulerEvent.Error("Framework has been removed"));
    }

    @Test
    void shouldNotTakeOverTheFrameworkOfAPlugin() {
        // given
        var plugin = scene.framework("plugin");

        // when
        var thief = subscribe(Optional.of(plugin.id()), info(Duration.ZERO));

        // then
        assertThat(heard(thief)).hasSize(1).first().isInstanceOf(SchedulerEvent.Error.class);
        assertThat(speaker(plugin.id())).contains(plugin.incarnation());
        assertThat(plugin.heard(SchedulerEvent.Error.class)).isEmpty();
    }

    @Test
    void shouldHearOnlyTheStreamThatSpeaks() {
        // given
        var first = subscribe(Optional.of(ID), info(Duration.ZERO));
        subscribe(Optional.of(ID), info(Duration.ZERO));

        // when
        call(first, Optional.of(new Ticket(1)), new SchedulerCall.Suppress(Set.of()));
        scene.submit(new Command.EndFramework(new Ticket(2), ID, first));

        // then
        assertThat(scene.answers())
                .contains(
                        new Effect.Refuse(new Ticket(1), RefusalCode.CALLER_STALE, "Framework is not subscribed"),
                        new Effect.Refuse(new Ticket(2), RefusalCode.CALLER_STALE, "Framework is not subscribed"));
        assertThat(scene.state().live().framework(ID).orElseThrow().suppressed())
                .isEmpty();
    }

    @Test
    void shouldConfirmAKillOnceItsIntentIsCommitted() {
        // given
        var stream = subscribe(Optional.of(ID), info(Duration.ZERO));
        var offer = scene.state().live().offers().of(ID).getFirst();
        launch(stream, Map.of());
        scene.holdCommits();

        // when
        call(
                stream,
                Optional.of(new Ticket(1)),
                new SchedulerCall.Kill(new TaskId("t"), Optional.of(offer.agentId()), Optional.empty()));

        // then
        assertThat(scene.answers()).doesNotContain(new Effect.Confirm(new Ticket(1)));
        scene.commit();
        assertThat(scene.answers()).contains(new Effect.Confirm(new Ticket(1)));
    }

    private void launch(Incarnation stream, Map<TaskId, String> faults) {
        var offer = scene.state().live().offers().of(ID).getFirst();
        var task = TaskInfo.process(
                new TaskId("t"), "", offer.agentId(), offer.resources(), CommandInfo.shell("true", Map.of()));
        var accept = new SchedulerCall.Accept(
                List.of(offer.id()), List.of(new SchedulerCall.Launch(List.of(task))), Filters.NONE);
        scene.submit(new Command.FrameworkBatch(ID, stream, Batch.of(accept), faults, Optional.empty()));
    }

    @Test
    void shouldSayWhatIsWrongWithATaskThatAsksForWhatThereIsNot() {
        // given
        var stream = subscribe(Optional.of(ID), info(Duration.ZERO));

        // when
        launch(stream, Map.of(new TaskId("t"), "No such thing."));

        // then
        assertThat(agent.heard(ToAgent.Launch.class)).isEmpty();
        assertThat(heard(stream))
                .filteredOn(SchedulerEvent.Update.class::isInstance)
                .extracting(event -> ((SchedulerEvent.Update) event).status().message())
                .containsExactly("No such thing.");
    }

    @Test
    void shouldRefuseAnUpdateThatIsNotLegal() {
        // given
        var stream = subscribe(Optional.of(ID), info(Duration.ZERO));
        var pattern =
                new OfferConstraints.Constraint(new OfferConstraints.Hostname(), new OfferConstraints.TextMatches("("));
        var illegal = info(Duration.ZERO).with(Map.of(ROLE, OfferTerms.NONE.with(OfferConstraints.all(pattern))));

        // when
        call(stream, Optional.of(new Ticket(1)), new SchedulerCall.UpdateFramework(illegal));

        // then
        assertThat(scene.answers().getLast())
                .isInstanceOfSatisfying(
                        Effect.Refuse.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.CALLER_INVALID));
    }

    @Test
    void shouldBoundHowManyThereAre() {
        // given
        for (int i = 0; i < SubscribeFrameworkHandler.FRAMEWORKS_MAX; i++) {
            subscribe(Optional.of(new FrameworkId("f" + i)), info(Duration.ofDays(1)));
        }

        // when
        var tooMany = subscribe(Optional.empty(), info(Duration.ofDays(1)));
        var again = subscribe(Optional.of(new FrameworkId("f7")), info(Duration.ofDays(1)));

        // then
        assertThat(heard(tooMany)).hasSize(1).first().isInstanceOf(SchedulerEvent.Error.class);
        assertThat(heard(again)).contains(new SchedulerEvent.Subscribed(new FrameworkId("f7")));
        var other = subscribe(
                Optional.of(new FrameworkId("small")), info(Duration.ofDays(1)).ofPrincipal(Optional.of("blue")));
        assertThat(heard(other)).contains(new SchedulerEvent.Subscribed(new FrameworkId("small")));
    }

    @Test
    void shouldKeepAFrameworkForATimeWhenAnotherMasterLeads() {
        // given
        subscribe(Optional.of(ID), info(Duration.ZERO));

        // when
        scene.takeOver();

        // then
        assertThat(speaker(ID)).isEmpty();
        var back = subscribe(Optional.of(ID), info(Duration.ZERO));
        assertThat(heard(back)).contains(new SchedulerEvent.Subscribed(ID));
    }

    @Test
    void shouldAnswerAKillOnAnUnreachableAgent() {
        // given
        var stream = subscribe(Optional.of(ID), info(Duration.ZERO));
        agent.closeLink();
        scene.advance(Duration.ofMinutes(11));

        // when
        call(
                stream,
                Optional.empty(),
                new SchedulerCall.Kill(new TaskId("t"), Optional.of(agent.id()), Optional.empty()));

        // then
        assertThat(heard(stream).getLast()).isInstanceOfSatisfying(SchedulerEvent.Update.class, update -> {
            assertThat(update.status().state()).isEqualTo(TaskState.TASK_UNREACHABLE);
            assertThat(update.status().reason()).contains(StatusReason.RECONCILIATION);
        });
    }

    @Test
    void shouldKeepOffersThatNewConstraintsExclude() {
        var info = info(Duration.ZERO);
        var stream = subscribe(Optional.of(ID), info);
        var offers = scene.state().live().offers().offeredTo(ID);
        var elsewhere = OfferConstraints.all(new OfferConstraints.Constraint(
                new OfferConstraints.Hostname(), new OfferConstraints.TextEquals("host2")));

        call(
                stream,
                Optional.empty(),
                new SchedulerCall.UpdateFramework(info.with(Map.of(ROLE, OfferTerms.NONE.with(elsewhere)))));

        assertThat(scene.state().live().offers().offeredTo(ID)).hasSize(1).isEqualTo(offers);
        assertThat(heard(stream)).noneMatch(SchedulerEvent.Rescind.class::isInstance);
    }
}
