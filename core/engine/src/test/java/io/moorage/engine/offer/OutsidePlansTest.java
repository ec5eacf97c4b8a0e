package io.moorage.engine.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.PlanFault;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.allocation.SnapshotDrf;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Command.PlanAnswer;
import io.moorage.engine.effect.Effect.PlanJudged;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Decision;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.offer.Allocators.Outside;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OutsidePlansTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final List<AllocationSnapshot> asked = new ArrayList<>();
    private final Scene scene = new Scene(
            new Allocators(
                    new DrfAllocator(),
                    Optional.of(new Outside("other", snapshot -> asked.add(snapshot.values()), TIMEOUT))),
            AllocationConfig.DEFAULT);

    private void answer(AllocationSnapshot snapshot, List<Grant> grants) {
        scene.submit(new Command.PlanMade(snapshot.number(), new PlanAnswer.Planned(grants)));
    }

    private void fail() {
        scene.submit(new Command.PlanMade(asked.getLast().number(), new PlanAnswer.Failed("it threw")));
    }

    private static Grant all(FakeAgent agent, FakeFramework framework) {
        return new Grant(agent.id(), framework.id(), Role.DEFAULT, agent.resources());
    }

    private List<PlanJudged> judged() {
        return scene.answers().stream()
                .filter(PlanJudged.class::isInstance)
                .map(PlanJudged.class::cast)
                .toList();
    }

    @Test
    void shouldOfferNothingBeforeThePlanAndThenWhatItSays() {
        // given
        var framework = scene.framework("web");
        var agent = scene.agent("host1");
        assertThat(framework.offers()).isEmpty();

        // when
        answer(asked.getLast(), new SnapshotDrf().plan(asked.getLast()));

        // then
        assertThat(framework.offerOf(agent).resources()).isEqualTo(agent.resources());
        assertThat(judged()).containsExactly(new PlanJudged(1, 0, Map.of(), Optional.empty()));
        var question =
                new Question(new OfFramework(framework.id(), Optional.empty()), Optional.empty(), Resources.NONE);
        assertThat(scene.explain(question).orElseThrow().claimants().getFirst().lately())
                .extracting(Decision::kind)
                .containsExactly(Decision.Kind.OFFERED);
    }

    @Test
    void shouldAskOnceAtATimeAndForAllThatChangedMeanwhile() {
        // given
        scene.framework("web");
        scene.agent("host1");

        // when
        scene.agent("host2");

        // then
        assertThat(asked).hasSize(1);

        // when
        answer(asked.getFirst(), List.of());

        // then
        assertThat(asked).hasSize(2);
        assertThat(asked.getLast().agents()).hasSize(2);
    }

    @Test
    void shouldDropWhatIsNoLongerTrueAndAskWhoElseGetsIt() {
        // given
        var first = scene.framework("first");
        var second = scene.framework("second");
        var agent = scene.agent("host1");
        var plan = List.of(all(agent, first));
        first.stop();

        // when
        answer(asked.getLast(), plan);

        // then
        assertThat(judged().getLast())
                .isEqualTo(new PlanJudged(0, 0, Map.of(PlanFault.NOT_WANTED, 1), Optional.empty()));
        assertThat(asked).hasSize(2);

        // when
        answer(asked.getLast(), List.of(all(agent, second)));

        // then
        assertThat(second.offers()).hasSize(1);
    }

    @Test
    void shouldDropTheSecondRowThatTakesTheSame() {
        // given
        var first = scene.framework("first");
        var second = scene.framework("second");
        var agent = scene.agent("host1");

        // when
        answer(asked.getLast(), List.of(all(agent, first), all(agent, second)));

        // then
        assertThat(first.offers()).hasSize(1);
        assertThat(second.offers()).isEmpty();
        assertThat(judged().getLast().dropped()).containsExactly(Map.entry(PlanFault.NOT_FREE, 1));
    }

    @Test
    void shouldCutWhatAQuotaThatWasSetMeanwhileDoesNotAllow() {
        // given
        var framework = new FakeFramework(scene, "web").in("web").subscribe();
        var agent = scene.agent("host1");
        var plan = new SnapshotDrf().plan(asked.getLast());
        var limit = new Quota(new TreeMap<>(), new TreeMap<>(Map.of(Resources.CPUS, new Scalar(1_000))));
        scene.submit(new Command.SetQuotas(new Ticket(1), Map.of(new Role("web"), limit), true));

        // when
        answer(asked.getLast(), plan);

        // then
        assertThat(framework.offerOf(agent).resources().units(Resources.CPUS)).isEqualTo(1);
        assertThat(judged().getLast()).isEqualTo(new PlanJudged(1, 1, Map.of(), Optional.empty()));
    }

    @Test
    void shouldDecideItselfWhereNoPlanComesInTime() {
        // given
        var framework = scene.framework("web");
        var agent = scene.agent("host1");
        var late = asked.getLast();

        // when
        scene.advance(TIMEOUT);

        // then
        assertThat(framework.offers()).hasSize(1);
        assertThat(judged().getLast().failed()).contains("no response within 1000 ms");

        // when
        answer(late, List.of(all(agent, framework)));

        // then
        assertThat(framework.offers()).hasSize(1);
        assertThat(judged()).hasSize(1);
    }

    @Test
    void shouldLeaveOneThatFailsAloneForTwiceAsLongEachTime() {
        // given
        var framework = scene.framework("web");
        scene.agent("host1");

        // when
        fail();

        // then
        assertThat(framework.offers()).hasSize(1);

        // when
        scene.advance(OutsidePlans.REST.first().minusMillis(1));
        scene.agent("host2");

        // then
        assertThat(framework.offers()).hasSize(2);
        assertThat(asked).hasSize(1);

        // when
        scene.advance(Duration.ofMillis(1));
        scene.agent("host3");
        fail();
        scene.advance(OutsidePlans.REST.first().multipliedBy(2).minusMillis(1));
        scene.agent("host4");

        // then
        assertThat(framework.offers()).hasSize(4);
        assertThat(asked).hasSize(2);

        // when
        scene.advance(Duration.ofMillis(1));
        scene.agent("host5");

        // then
        assertThat(asked).hasSize(3);
    }

    @Test
    void shouldOfferAgainWhatAnAllocatorLeftOnceAnOfferIsAnswered() {
        // given
        var framework = scene.framework("web");
        var one = scene.agent("host1");
        answer(asked.getLast(), List.of(all(one, framework)));
        scene.agent("host2");
        answer(asked.getLast(), List.of());
        int before = asked.size();

        // when
        framework.decline(framework.offerOf(one), Duration.ofDays(1));

        // then
        assertThat(asked).hasSize(before + 1);
        assertThat(asked.getLast().agents()).hasSize(2);
        assertThat(asked.getLast().agents().getFirst().refused()).hasSize(1);
    }

    @Test
    void shouldExplainWhatAnAllocatorLeft() {
        // given
        var framework = scene.framework("web");
        var agent = scene.agent("host1");
        answer(asked.getLast(), List.of());

        // when
        var explained = scene.explain(new Question(
                        new OfFramework(framework.id(), Optional.empty()), Optional.empty(), Resources.NONE))
                .orElseThrow();

        // then
        var refusal = explained.claimants().getFirst().refusals().getFirst();
        assertThat(refusal.rule()).isEqualTo("left-by-allocator");
        assertThat(refusal.agents().examples().getFirst().sentence())
                .contains(agent.id().value(), "allocator 'other' chose not to offer");
    }
}
