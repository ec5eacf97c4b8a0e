package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerEvent.Offers;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Frameworks that hold offers and say nothing: the one with the smallest share is asked first, and nobody has a smaller one. */
class UnansweredOffersTest {
    private static final Duration TIMEOUT = EngineConfig.DEFAULT.offerTimeout();

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host");
    private final FakeFramework worker = scene.framework("worker");

    @BeforeEach
    void work() {
        worker.accept(
                worker.offerOf(agent),
                NewTask.named("one")
                        .on(agent.id())
                        .with(Resources.of(0.5, 64, 0))
                        .build());
        worker.decline(worker.offerOf(agent), Duration.ofSeconds(1));
    }

    private FakeFramework silent(String name) {
        return new FakeFramework(scene, name).in(name).subscribe();
    }

    @Test
    void shouldAskAllOthersBeforeOneThatLeftOffersUnanswered() {
        // given
        var silent = silent("silent");
        scene.advance(Duration.ofSeconds(2));
        assertThat(worker.offers()).isEmpty();

        // when
        scene.advance(TIMEOUT);

        // then
        assertThat(silent.offers()).isEmpty();
        assertThat(worker.offers()).hasSize(1);
        assertThat(why(silent)).contains("other frameworks go first");

        // when: nobody else takes it
        worker.decline(worker.offerOf(agent), Duration.ofSeconds(5));

        // then
        assertThat(silent.offers()).hasSize(1);
    }

    @Test
    void shouldStarveNobodyHoweverManyAreSilent() {
        // given
        var silent = IntStream.range(0, 5).mapToObj(i -> silent("s" + i)).toList();
        worker.forgetHeard();
        int heard = 0;

        // when: it wants more all the time, and each offer comes too early for it
        for (int round = 0; round < 60; round++) {
            scene.advance(TIMEOUT.dividedBy(2));
            heard += worker.heard(Offers.class).size();
            worker.forgetHeard();
            worker.offers().forEach(offer -> worker.decline(offer, Duration.ofSeconds(1)));
        }

        // then: between two of its offers at most one of the others is asked, once each of them had its first
        assertThat(heard).isGreaterThan(15);
        assertThat(silent).allSatisfy(one -> assertThat(one.heard(Offers.class)).hasSizeGreaterThan(1));
    }

    @Test
    void shouldAskItLikeAllOthersOnceItAnswers() {
        // given
        var slow = silent("slow");
        scene.advance(TIMEOUT.plusSeconds(2));
        assertThat(slow.offers()).isEmpty();
        var other = scene.agent("other");
        assertThat(slow.offers()).isEmpty();

        // when
        slow.call(new Decline(List.of(new OfferId("of before")), Filters.DEFAULT));
        worker.offers().forEach(offer -> worker.decline(offer, Duration.ofMillis(100)));
        scene.advance(Duration.ofSeconds(1));

        // then
        assertThat(slow.offerOf(other).role()).isEqualTo(new Role("slow"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldOfferAnAgentWholeAfterItsPartsTimedOutAtDifferentTimes(int silentFrameworks) {
        // given
        IntStream.range(0, silentFrameworks).forEach(i -> silent("s" + i));
        scene.advance(TIMEOUT.dividedBy(2));
        agent.says(worker.id(), new TaskId("one"), TaskState.TASK_FINISHED);
        var offered = new ArrayList<Resources>();

        // when
        for (int round = 0; round < 20; round++) {
            for (var offer : worker.offers()) {
                offered.add(offer.resources());
                worker.decline(offer, Duration.ofSeconds(1));
            }
            scene.advance(TIMEOUT.dividedBy(4));
        }

        // then
        assertThat(offered).contains(agent.resources());
    }

    @Test
    void shouldOfferAgainWhenTheLastUnansweredOfferDisappearsWithItsAgent() {
        // given
        worker.stop();
        var silent = silent("silent");
        scene.advance(TIMEOUT.dividedBy(2));
        var other = scene.agent("other");
        scene.advance(TIMEOUT.dividedBy(2).plusSeconds(2));
        assertThat(silent.offers()).extracting(Offer::agentId).containsExactly(other.id());

        // when
        other.closeLink();

        // then
        assertThat(silent.offers()).extracting(Offer::agentId).containsExactly(agent.id());
    }

    private String why(FakeFramework framework) {
        var question =
                new Question(new OfFramework(framework.id(), Optional.empty()), Optional.empty(), Resources.NONE);
        return scene.explain(question)
                .orElseThrow()
                .claimants()
                .getFirst()
                .refusals()
                .getFirst()
                .agents()
                .examples()
                .getFirst()
                .sentence();
    }
}
