package io.moorage.engine.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.TestTier;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.explain.ClaimantExplanation.Refusal;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.scene.PreemptionPlay;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Agents, frameworks and operators do anything they may do. Before each cycle every claimant is explained with every agent: what is said to be
 * offered next is what the cycle offers, and of every other pair exactly one rule says no.
 */
@Tag("simulation")
@Tag("slow")
class ExplainedAsOfferedTest {
    private static final int SEEDS = TestTier.seeds(3, 20);
    private static final int STEPS = 80;

    private final Set<String> rules = new TreeSet<>();
    private long offers;

    private record Grant(AgentId agentId, Claimant claimant, Resources resources) {}

    /** Holds the offers of a scene against what was said just before. */
    private final class Watch {
        private final Scene scene;
        private final String about;
        private final boolean forgetful;
        private Set<Grant> expected = Set.of();

        Watch(Scene scene, String about, boolean forgetful) {
            this.scene = scene;
            this.about = about;
            this.forgetful = forgetful;
            scene.observe(released -> offered(released.turn()));
            scene.beforeCycle(this::ask);
        }

        private void ask() {
            assertThat(expected)
                    .as("%s: said to be offered, and were not", about)
                    .isEmpty();
            var asked = new HashSet<Grant>();
            for (var framework : scene.state().live().frameworks().keySet()) {
                for (var agent : scene.state().agents()) {
                    var question = new Question(
                            new OfFramework(framework, Optional.empty()), Optional.of(agent.id()), Resources.NONE);
                    scene.explain(question)
                            .orElseThrow()
                            .claimants()
                            .forEach(explained -> note(agent.id(), explained, asked));
                }
            }
            expected = asked;
        }

        private void note(AgentId agentId, ClaimantExplanation explained, Set<Grant> asked) {
            explained
                    .offered()
                    .examples()
                    .forEach(answer -> asked.add(new Grant(agentId, explained.claimant(), answer.amounts())));
            if (forgetful) {
                asked.clear();
            }
            assertThat(explained.offered().count() + explained.refusals().size())
                    .as("%s: answers for %s of %s", about, explained.claimant(), agentId)
                    .isEqualTo(1);
            explained.refusals().stream().map(Refusal::rule).forEach(rules::add);
        }

        private void offered(Turn turn) {
            for (var change : turn.changes()) {
                if (change instanceof OffersMade made) {
                    assertThat(grants(made)).as("%s: offered", about).containsExactlyInAnyOrderElementsOf(expected);
                    offers += made.size();
                    expected = Set.of();
                }
            }
        }
    }

    /** Several slices of one agent for one claimant are one grant. */
    private static List<Grant> grants(OffersMade made) {
        Map<List<Object>, Grant> grants = new HashMap<>();
        for (var column : made.columns()) {
            for (int row = 0; row < column.size(); row++) {
                var grant = new Grant(
                        column.agents().get(row),
                        column.claimant(),
                        column.resources().get(row));
                grants.merge(
                        List.of(grant.agentId(), grant.claimant()),
                        grant,
                        (one, other) -> new Grant(
                                one.agentId(), one.claimant(), one.resources().plus(other.resources())));
            }
        }
        return List.copyOf(grants.values());
    }

    private void play(long seed, boolean quotas, boolean forgetful) {
        play(new Scene(), seed, quotas ? RandomPlay::withQuotas : play -> play, forgetful);
    }

    private void play(Scene scene, long seed, UnaryOperator<RandomPlay> manner, boolean forgetful) {
        var watch = new Watch(scene, "seed %d".formatted(seed), forgetful);
        var play = manner.apply(new RandomPlay(scene, seed));
        for (int step = 0; step < STEPS; step++) {
            play.step();
        }
        watch.ask();
    }

    /** All rules are on, and a framework may hold no more than two offers. */
    private static Scene choosy() {
        var region = Optional.of(new FaultDomain("eu", "a"));
        return new Scene(new DrfAllocator(), new AllocationConfig(true, region).withOffersMax(2));
    }

    private void preempt() {
        var scene = new Scene(new DrfAllocator(), EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(1)));
        var watch = new Watch(scene, "preemption", false);
        PreemptionPlay.act(scene);
        watch.ask();
    }

    @Test
    void shouldSayExactlyWhatTheNextCycleOffers() {
        // when
        for (long seed = 0; seed < SEEDS; seed++) {
            play(seed, false, false);
            play(1_000 + seed, true, false);
            play(choosy(), 2_000 + seed, RandomPlay::withRules, false);
            play(choosy(), 3_000 + seed, RandomPlay::withSlices, false);
            play(choosy(), 4_000 + seed, play -> play.withQuotas().withRules().withSlices(), false);
        }
        preempt();

        // then
        assertThat(offers).isGreaterThan(SEEDS * 20L);
        assertThat(rules)
                .contains(
                        "framework-not-connected",
                        "suppressed",
                        "agent-not-connected",
                        "already-offered",
                        "nothing-free",
                        "below-minimum",
                        "reserved-for-others",
                        "others-are-further-behind",
                        "filtered",
                        "quota-limit",
                        "agent-withheld",
                        "gpus",
                        "region",
                        "offer-constraints",
                        "enough-offers",
                        "kept-for-guarantees",
                        "kept-for-preemption")
                .doesNotContain(NotLookedAt.NAME);
    }

    @Test
    void shouldSeeAnOfferThatNobodySpokeOf() {
        assertThatThrownBy(() -> play(0, false, true)).hasMessageStartingWith("[seed 0: offered]");
    }
}
