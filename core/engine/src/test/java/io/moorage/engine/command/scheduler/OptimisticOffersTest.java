package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.OfferTerms.Holding;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.command.Command.SetQuotas;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OptimisticOffersTest {
    private static final OfferTerms OPTIMISTIC = OfferTerms.NONE.with(Holding.OPTIMISTIC);

    private final Scene scene = new Scene();

    private FakeFramework optimist(String name, String... roles) {
        var framework = new FakeFramework(scene, name);
        return (roles.length == 0 ? framework : framework.in(roles))
                .on(OPTIMISTIC)
                .subscribe();
    }

    @Test
    void shouldOfferTheSameToAllThatShare() {
        // given
        var one = optimist("one");
        var two = optimist("two");

        // when
        var agent = scene.agent("host");

        // then
        assertThat(one.offerOf(agent).id()).isEqualTo(two.offerOf(agent).id());
        assertThat(one.offerOf(agent).frameworkId()).isEqualTo(one.id());
        assertThat(two.offerOf(agent).frameworkId()).isEqualTo(two.id());
        assertThat(scene.state().live().offers().size()).isEqualTo(1);
    }

    @Test
    void shouldGiveItToTheFirstThatAcceptsAndRefuseTheSecondWithASentence() {
        // given
        var one = optimist("one");
        var two = optimist("two");
        var agent = scene.agent("host");
        var offers = List.of(one.offerOf(agent), two.offerOf(agent));
        boolean firstHolds = holder().equals(one.id());
        var sharer = firstHolds ? two : one;
        var holder = firstHolds ? one : two;
        var whole = offers.get(0);

        // when: the one in whose share it does not count is faster
        sharer.accept(whole, NewTask.named("fast").on(whole).build());
        holder.accept(whole, NewTask.named("slow").on(whole).build());

        // then
        assertThat(holder.heard(Rescind.class)).containsExactly(new Rescind(whole.id()));
        assertThat(sharer.heard(Rescind.class)).isEmpty();
        assertThat(holder.statesOf("slow")).containsExactly(TaskState.TASK_DROPPED);
        assertThat(holder.statuses("slow").getFirst().message())
                .contains("'%s' is not outstanding: another framework accepted the same resources first"
                        .formatted(whole.id().value()));
        assertThat(scene.state().agent(agent.id()).orElseThrow().used())
                .isEqualTo(NewTask.named("fast").on(whole).build().resources());
        assertThat(scene.state().agent(agent.id()).orElseThrow().tasks().values())
                .extracting(task -> task.key().frameworkId())
                .containsExactly(sharer.id());
    }

    @Test
    void shouldTellWhyASharedOfferIsOver() {
        // given
        var one = optimist("one");
        var two = optimist("two");
        var agent = scene.agent("host");
        var whole = one.offerOf(agent);
        boolean firstHolds = holder().equals(one.id());
        var sharer = firstHolds ? two : one;
        var holder = firstHolds ? one : two;

        // when
        holder.decline(whole, Duration.ofHours(1));
        holder.accept(whole, NewTask.named("own").on(whole).build());
        sharer.accept(whole, NewTask.named("late").on(whole).build());

        // then
        assertThat(holder.statuses("own").getFirst().message()).contains("it was already accepted or declined");
        assertThat(sharer.statuses("late").getFirst().message())
                .contains("the framework that had first choice declined the resources");
    }

    @Test
    void shouldShareWithNobodyThatDoesNotSayThatItShares() {
        // given
        var plain = new FakeFramework(scene, "plain").subscribe();
        var sliced = new FakeFramework(scene, "sliced")
                .on(OPTIMISTIC.with(OfferSlice.of(Resources.of(0.1, 16, 0), 1)))
                .subscribe();
        optimist("one");
        optimist("two");

        // when
        for (int i = 0; i < 8; i++) {
            scene.agent("host" + i);
        }

        // then
        assertThat(scene.state().live().offers().all())
                .filteredOn(offer -> List.of(plain.id(), sliced.id()).contains(offer.frameworkId()))
                .isNotEmpty()
                .allSatisfy(offer -> assertThat(offer.sharers()).isEmpty());
        assertThat(scene.state().live().offers().all())
                .filteredOn(offer -> !offer.sharers().isEmpty())
                .isNotEmpty()
                .allSatisfy(offer -> assertThat(offer.offeredTo())
                        .doesNotContain(plain.id(), sliced.id())
                        .doesNotHaveDuplicates());
    }

    @Test
    void shouldLetFrameworksOfSeveralRolesRaceEachInItsOwn() {
        // given
        var one = optimist("one", "eng", "ops");
        var two = optimist("two", "ops", "web");
        var three = optimist("three", "shop");
        var agent = scene.agent("host");
        var offer = scene.state().live().offers().all().getFirst();
        assertThat(offer.offeredTo()).containsExactlyInAnyOrder(one.id(), two.id(), three.id());
        assertThat(three.offerOf(agent).role()).isEqualTo(new Role("shop"));

        // when
        three.runs("task", agent);

        // then
        assertThat(scene.state().agent(agent.id()).orElseThrow().tasks().values())
                .singleElement()
                .satisfies(task -> assertThat(task.role()).isEqualTo(new Role("shop")));
        assertThat(one.heard(Rescind.class)).containsExactly(new Rescind(offer.id()));
        assertThat(two.heard(Rescind.class)).containsExactly(new Rescind(offer.id()));
    }

    @Test
    void shouldEndARaceThatAQuotaCutsInTwo() {
        // given
        var one = optimist("one", "eng/a");
        var two = optimist("two", "eng/b");
        var three = optimist("three", "shop");
        scene.agent("host");
        var before = scene.state().live().offers().all().getFirst();

        // when
        var limit = new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(100)));
        scene.submit(new SetQuotas(new Ticket(1), Map.of(new Role("eng"), new Quota(new TreeMap<>(), limit)), true));

        // then
        assertThat(three.heard(Rescind.class)).containsExactly(new Rescind(before.id()));
        assertThat(scene.state().live().offers().all())
                .singleElement()
                .satisfies(offer -> assertThat(offer.offeredTo())
                        .containsExactlyInAnyOrderElementsOf(
                                offer.frameworkId().equals(three.id())
                                        ? List.of(three.id())
                                        : List.of(one.id(), two.id())));
    }

    @Test
    void shouldStayTheOthersWhenASharerDeclines() {
        // given
        var one = optimist("one");
        var two = optimist("two");
        var agent = scene.agent("host");
        boolean firstHolds = holder().equals(one.id());
        var sharer = firstHolds ? two : one;
        var holder = firstHolds ? one : two;

        // when
        sharer.decline(sharer.offerOf(agent), Duration.ofHours(1));

        // then
        holder.runs("task", agent);
        assertThat(holder.statesOf("task")).contains(TaskState.TASK_RUNNING);
    }

    @Test
    void shouldBeRescindedFromSharersWhenTheHolderDeclines() {
        // given
        var one = optimist("one");
        var two = optimist("two");
        var agent = scene.agent("host");
        boolean firstHolds = holder().equals(one.id());
        var sharer = firstHolds ? two : one;
        var holder = firstHolds ? one : two;
        var declined = holder.offerOf(agent);

        // when
        holder.decline(declined, Duration.ofHours(1));

        // then
        assertThat(sharer.heard(Rescind.class)).containsExactly(new Rescind(declined.id()));
        assertThat(sharer.offerOf(agent).id()).isNotEqualTo(declined.id());
        assertThat(holder.offers()).isEmpty();
        assertThat(scene.state().live().offers().all().get(0).sharers()).isEmpty();
    }

    @Test
    void shouldBeRescindedWhenItsHolderSharesNoMore() {
        // given
        var one = optimist("one");
        var two = optimist("two");
        var agent = scene.agent("host");
        var before = one.offerOf(agent).id();
        var holder = holder().equals(one.id()) ? one : two;

        // when
        holder.on(OfferTerms.NONE).update();

        // then
        assertThat(scene.state().live().offers().find(before)).isEmpty();
        assertThat(one.heard(Rescind.class)).containsExactly(new Rescind(before));
        assertThat(two.heard(Rescind.class)).containsExactly(new Rescind(before));
        assertThat(scene.state().live().offers().all())
                .singleElement()
                .satisfies(offer -> assertThat(offer.sharers()).isEmpty());
    }

    @Test
    void shouldStayTheOthersWhenASharerSharesNoMoreOrLeaves() {
        // given
        var frameworks = List.of(optimist("one"), optimist("two"), optimist("three"));
        var agent = scene.agent("host");
        var offer = frameworks.getFirst().offerOf(agent).id();
        var holder = frameworks.stream()
                .filter(one -> one.id().equals(holder()))
                .findFirst()
                .orElseThrow();
        var sharers = frameworks.stream().filter(one -> one != holder).toList();

        // when
        sharers.get(0).on(OfferTerms.NONE).update();
        sharers.get(1).stop();

        // then
        assertThat(sharers.get(0).heard(Rescind.class)).containsExactly(new Rescind(offer));
        assertThat(holder.heard(Rescind.class)).isEmpty();
        assertThat(scene.state().live().offers().all())
                .singleElement()
                .satisfies(left -> assertThat(left.offeredTo()).containsExactly(holder.id()));
    }

    @Test
    void shouldBeSharedWithWhoComesLater() {
        // given
        var first = optimist("first");
        var agents = List.of(scene.agent("a"), scene.agent("b"), scene.agent("c"));
        first.runs("task", agents.get(1));
        var plain = new FakeFramework(scene, "plain").subscribe();

        // when
        var late = optimist("late", "shop");

        // then
        assertThat(plain.offers()).isEmpty();
        assertThat(first.heard(Rescind.class)).isEmpty();
        for (var agent : agents) {
            assertThat(late.offerOf(agent).id()).isEqualTo(first.offerOf(agent).id());
            assertThat(late.offerOf(agent).role()).isEqualTo(new Role("shop"));
        }

        // when
        late.runs("fast", agents.get(0));

        // then
        assertThat(late.statesOf("fast")).contains(TaskState.TASK_RUNNING);
        assertThat(first.heard(Rescind.class)).hasSize(1);
    }

    @Test
    void shouldBeSharedAnewOnceASharersFilterIsOver() {
        // given
        var one = optimist("one");
        var two = optimist("two");
        var agent = scene.agent("host");
        var sharer = holder().equals(one.id()) ? two : one;
        var offer = sharer.offerOf(agent);
        sharer.decline(offer, Duration.ofSeconds(5));
        assertThat(sharer.offers()).isEmpty();

        // when
        scene.advance(Duration.ofSeconds(6));

        // then
        assertThat(sharer.offerOf(agent).id()).isEqualTo(offer.id());
        sharer.runs("task", agent);
        assertThat(sharer.statesOf("task")).contains(TaskState.TASK_RUNNING);
    }

    private FrameworkId holder() {
        return scene.state().live().offers().all().get(0).frameworkId();
    }
}
