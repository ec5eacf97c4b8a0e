package io.moorage.engine.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall.Suppress;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.explain.Decision.Kind;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentDecisionsTest {
    private final Scene scene = new Scene();

    private List<Decision> lately(FakeFramework framework) {
        var question =
                new Question(new OfFramework(framework.id(), Optional.empty()), Optional.empty(), Resources.NONE);
        return scene.explain(question).orElseThrow().claimants().getFirst().lately();
    }

    @Test
    void shouldTellWhatBecameOfOffersLately() {
        // given
        var framework = scene.framework("web");
        var agent = scene.agent("host");

        // when
        framework.decline(framework.offerOf(agent), Duration.ofSeconds(5));
        scene.advance(Duration.ofSeconds(6));
        framework.accept(
                List.of(new OfferId("none")),
                Filters.DEFAULT,
                NewTask.named("t").on(agent.id()).with(Resources.of(1, 64, 0)).build());
        agent.closeLink();
        framework.call(new Suppress(Set.of()));

        // then
        var lately = lately(framework);
        assertThat(lately)
                .extracting(Decision::kind)
                .containsExactly(
                        Kind.OFFERED,
                        Kind.DECLINED,
                        Kind.OFFERED,
                        Kind.ACCEPTED,
                        Kind.REFUSED,
                        Kind.RESCINDED,
                        Kind.SUPPRESSED);
        assertThat(lately.get(0).sentence())
                .isEqualTo("1 offer made to role '*', starting with agent '%s'"
                        .formatted(agent.id().value()));
        assertThat(lately.get(1).sentence()).isEqualTo("1 offer declined, filtered for 5000 ms");
        assertThat(lately.get(4).sentence()).contains("1 task rejected: Cannot launch task 't'");
        assertThat(lately.get(5).sentence()).contains("the agent disconnected");
    }

    @Test
    void shouldTellWhichAnswerKeepsAnAgentAway() {
        // given
        var one = scene.framework("one");
        var agent = scene.agent("host");
        var offer = one.offerOf(agent);

        // when
        one.accept(
                List.of(offer.id()),
                Filters.DEFAULT,
                NewTask.named("t").on(offer).build());

        // then
        assertThat(filtered(one)).contains("because it accepted 1 offer at", "and left these resources unused");

        // when
        scene.advance(Duration.ofSeconds(6));
        one.decline(one.offerOf(agent), Duration.ZERO);

        // then: for a moment all the same
        assertThat(filtered(one)).contains("because it declined 1 offer at");
    }

    private String filtered(FakeFramework framework) {
        var question =
                new Question(new OfFramework(framework.id(), Optional.empty()), Optional.empty(), Resources.NONE);
        return scene.explain(question).orElseThrow().claimants().getFirst().refusals().stream()
                .filter(refusal -> refusal.rule().equals("filtered"))
                .map(refusal -> refusal.agents().examples().getFirst().sentence())
                .findFirst()
                .orElse("nothing is filtered");
    }

    @Test
    void shouldKeepNoMoreThanItMay() {
        // given
        var recent = new RecentDecisions(2);
        var framework = new FrameworkId("f");
        var begin = Instant.EPOCH;

        // when
        for (int i = 0; i < 5; i++) {
            recent.add(framework, new Decision(begin.plusSeconds(i / 2), Kind.RESCINDED, 1, "", "why"));
        }
        for (int i = 0; i < RecentDecisions.FRAMEWORKS_MAX; i++) {
            recent.add(new FrameworkId("f" + i), new Decision(begin, Kind.RESCINDED, 1, "", "why"));
        }

        // then
        assertThat(recent.of(framework)).extracting(Decision::count).containsExactly(2, 1);
        assertThat(recent.of(new FrameworkId("f0"))).hasSize(1);
        assertThat(recent.of(new FrameworkId("f" + (RecentDecisions.FRAMEWORKS_MAX - 1))))
                .isEmpty();
        assertThat(RecentDecisions.cut("x".repeat(1_000))).hasSize(RecentDecisions.TEXT_MAX);
        recent.forget(framework);
        assertThat(recent.of(framework)).isEmpty();
    }

    @Test
    void shouldFindOffersOfLargeCyclesOfWhichNoNoteWasMade() {
        // given
        var recent = new RecentDecisions(3);
        var framework = new FrameworkId("f1");

        // when
        for (int cycle = 0; cycle < 5; cycle++) {
            recent.cycle(cycle(Instant.EPOCH.plusSeconds(cycle)));
        }
        recent.add(framework, new Decision(Instant.EPOCH.plusSeconds(9), Kind.DECLINED, 1, "", "5000 ms"));

        // then
        assertThat(recent.of(framework))
                .extracting(Decision::kind)
                .containsExactly(Kind.OFFERED, Kind.OFFERED, Kind.DECLINED);
        assertThat(recent.of(framework)).extracting(Decision::detail).startsWith("agent");
        assertThat(recent.of(framework).getFirst().at()).isEqualTo(Instant.EPOCH.plusSeconds(3));
    }

    @Test
    void shouldKeepNoMoreOffersOfLargeCyclesThanItMay() {
        // given
        var recent = new RecentDecisions(Integer.MAX_VALUE);
        int offersOfOne = cycle(Instant.EPOCH).size();
        int cyclesMax = RecentDecisions.OFFERS_MAX / offersOfOne;

        // when
        for (int cycle = 0; cycle < cyclesMax + 10; cycle++) {
            recent.cycle(cycle(Instant.EPOCH.plusSeconds(cycle)));
        }

        // then
        assertThat(recent.of(new FrameworkId("f1"))).hasSize(cyclesMax);
    }

    private static OffersMade cycle(Instant at) {
        var columns = IntStream.rangeClosed(0, RecentDecisions.COLUMNS_MAX)
                .mapToObj(i -> new ClaimantOffers(
                        new Claimant(new FrameworkId("f" + i), Role.DEFAULT),
                        List.of(new AgentId("agent")),
                        List.of(Resources.of(1, 64, 0))))
                .toList();
        return new OffersMade(1, at, columns);
    }
}
