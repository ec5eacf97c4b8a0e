package io.moorage.engine.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Attribute;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.OfferConstraints.Exists;
import io.moorage.api.Resources;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.TestTier;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.explain.ClaimantExplanation.AgentAnswer;
import io.moorage.engine.explain.ClaimantExplanation.Refusal;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.offer.Allocators.Outside;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.OneAtATime;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is said where an allocator decides that is not on the loop. */
@Tag("simulation")
class LeftByAllocatorTest {
    private static final int SEEDS = 60;
    private static final List<Long> CHOSEN_SEEDS = List.of(32L, 33L, 34L, 46L, 47L, 56L);
    private static final List<String> RULES =
            List.of("filtered", "quota-limit", "kept-for-guarantees", "reserved-for-others", "region", "gpus");
    private static final int STEPS = 60;

    private final Set<String> rules = new TreeSet<>();
    private int left;

    private static Question about(FrameworkId framework, Optional<AgentId> agent) {
        return new Question(new OfFramework(framework, Optional.empty()), agent, Resources.NONE);
    }

    private static Refusal refusal(Scene scene, FakeFramework framework, FakeAgent agent) {
        return scene.explain(about(framework.id(), Optional.of(agent.id())))
                .orElseThrow()
                .claimants()
                .getFirst()
                .refusals()
                .getFirst();
    }

    private static AgentAnswer answer(Refusal refusal) {
        return refusal.agents().examples().getFirst();
    }

    @Test
    void shouldSayWhomItServedInstead() {
        // given one that says nothing of itself
        SnapshotAllocator silent = new OneAtATime()::plan;
        var scene = new Scene(silent, AllocationConfig.DEFAULT);
        var framework = scene.framework("web");
        var served = scene.agent("host1");
        var agent = scene.agent("host2");

        // when
        var refusal = refusal(scene, framework, agent);

        // then
        assertThat(refusal.rule()).isEqualTo("left-by-allocator");
        assertThat(answer(refusal).sentence())
                .startsWith("the framework is eligible for 4 cpus, 1024 MiB of disk, 1024 MiB of memory on agent '%s'"
                        .formatted(agent.id().value()))
                .contains("allocator 'elsewhere' chose not to offer these resources at " + scene.now())
                .endsWith(
                        "framework '%s' in role '*' was offered 4 cpus, 1024 MiB of disk, 1024 MiB of memory on agent '%s'"
                                .formatted(framework.id().value(), served.id().value()));
        assertThat(answer(refusal).advice()).isEmpty();
    }

    @Test
    void shouldOfferItOnceWhatTheAllocatorSaysIsDone() {
        // given
        var scene = new Scene(new OneAtATime(), AllocationConfig.DEFAULT);
        var framework = scene.framework("web");
        var served = scene.agent("host1");
        var agent = scene.agent("host2");

        // when
        var answer = answer(refusal(scene, framework, agent));

        // then
        var offer = framework.offerOf(served);
        assertThat(answer.sentence()).endsWith("Allocator's reason: one at a time, and it has 1");
        assertThat(answer.advice()).containsExactly(new Advice.AnswerOffer(offer.id(), framework.id()));

        // when
        framework.decline(offer, Duration.ofDays(1));

        // then
        assertThat(framework.offerOf(agent).resources()).isEqualTo(agent.resources());
    }

    @Test
    void shouldSayByWhenItIsDecidedWhereNoPlanHasCome() {
        // given
        var outside = new Outside("other", snapshot -> {}, Duration.ofSeconds(1));
        var scene = new Scene(new Allocators(new DrfAllocator(), Optional.of(outside)), AllocationConfig.DEFAULT);
        var framework = scene.framework("web");
        var agent = scene.agent("host1");

        // when
        var refusal = refusal(scene, framework, agent);

        // then
        assertThat(refusal.rule()).isEqualTo("not-decided-yet");
        assertThat(answer(refusal).sentence()).contains("4 cpus", "allocator 'other' has not decided yet");
        var by = scene.now().plusSeconds(1);
        assertThat(answer(refusal).advice()).containsExactly(new Advice.WaitForAllocator("other", by));

        // when
        scene.advance(Duration.between(scene.now(), by));

        // then
        assertThat(framework.offers()).extracting(Offer::agentId).containsExactly(agent.id());
    }

    @Test
    void shouldNameARuleThatSaysNoAndNotTheAllocator() {
        // given
        var scene = new Scene(new OneAtATime(), AllocationConfig.DEFAULT);
        var rack = new Constraint(new Attribute("rack"), new Exists());
        var choosy = new FakeFramework(scene, "choosy")
                .wanting(OfferConstraints.all(rack))
                .subscribe();
        var web = scene.framework("web");
        var agent = scene.agent("host1");
        var most = Resources.of(4, 1000, 1024);
        web.accept(
                web.offerOf(agent), NewTask.named("t").on(agent.id()).with(most).build());

        // when, then
        assertThat(refusal(scene, choosy, agent).rule()).isEqualTo("offer-constraints");
        var tooLittle = refusal(scene, web, agent);
        assertThat(tooLittle.rule()).isEqualTo("below-minimum");
        assertThat(answer(tooLittle).sentence())
                .contains(
                        "24 MiB of memory free",
                        "the minimum offer size is",
                        "task 't' of framework 'web' holds 4 cpus");
    }

    /** Its rules are written twice: those of a {@link PlanDraft} and those that explain. */
    @Test
    void shouldLeaveToTheAllocatorWhatNoRuleKeepsBackAndNothingElse() {
        // given
        var choosy = new AllocationConfig(true, Optional.of(new FaultDomain("eu", "a"))).withOffersMax(2);

        // when
        TestTier.runSeeds(CHOSEN_SEEDS, SEEDS, () -> left > SEEDS && rules.containsAll(RULES), seed -> {
            var scene = new Scene(new OneAtATime(), choosy);
            var play = new RandomPlay(scene, seed);
            switch ((int) (seed % 3)) {
                case 0 -> play.withRules();
                case 1 -> play.withQuotas();
                default -> play.withQuotas().withRules().withSlices();
            }
            for (int step = 0; step < STEPS; step++) {
                play.step();
                for (var framework : scene.state().live().frameworks().keySet()) {
                    var said = scene.ask(about(framework, Optional.empty())).orElseThrow();
                    said.left().ifPresent(snapshot -> hold(said, snapshot.values()));
                }
            }
        });

        // then
        assertThat(left).isGreaterThan(SEEDS);
        assertThat(rules).containsAll(RULES);
    }

    private void hold(Effect.Explain said, AllocationSnapshot snapshot) {
        for (var explained : said.explanation().claimants()) {
            var claimant = snapshot.claimants().stream()
                    .filter(one -> one.frameworkId().equals(explained.claimant().frameworkId())
                            && one.role().equals(explained.claimant().role()))
                    .findFirst();
            explained
                    .refusals()
                    .forEach(refusal -> refusal.agents()
                            .examples()
                            .forEach(answer -> claimant.ifPresent(
                                    one -> hold(refusal.rule(), answer, most(snapshot, answer.agentId(), one)))));
        }
    }

    private static Resources most(AllocationSnapshot snapshot, String agentId, Claimant claimant) {
        return snapshot.agents().stream()
                .filter(agent -> agent.id().value().equals(agentId))
                .findFirst()
                .map(agent -> new PlanDraft(snapshot).most(agent, claimant))
                .orElse(Resources.NONE);
    }

    private void hold(String rule, AgentAnswer answer, Resources most) {
        if (rule.equals(LeftByAllocator.NAME)) {
            left++;
            assertThat(most.isEmpty()).as(answer.sentence()).isFalse();
            assertThat(answer.sentence()).contains("is eligible for " + Amounts.text(most) + " on agent");
        } else {
            rules.add(rule);
            assertThat(most.isEmpty()).as("%s: %s", rule, answer.sentence()).isTrue();
        }
    }
}
