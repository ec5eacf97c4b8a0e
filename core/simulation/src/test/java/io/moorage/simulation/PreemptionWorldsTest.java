package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.RolePrioritySet;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.change.LiveChange.NominationEnded;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedAppliers;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Greedy tasks of low priority fill a cluster, and a role that is guaranteed a third of it comes late. */
class PreemptionWorldsTest {
    private static final Role LOW = new Role("low");
    private static final Role HIGH = new Role("high");
    private static final int ALL = 3 * 8; // half a cpu a task on three agents of 4 cpus
    private static final int GUARANTEED = 8;

    /** One world's, lived once: each mistake is looked for in the same life. */
    private static final List<Told> LIFE = live();

    private record Told(Turn turn, Instant at) {}

    private static List<Told> live() {
        var turns = new ArrayList<Told>();
        var cluster = full(5);
        cluster.master()
                .observe((epoch, turn) ->
                        turns.add(new Told(turn, cluster.world().now())));
        cluster.run(Duration.ofMinutes(3));
        return turns;
    }

    private static Quota cpus(double amount) {
        return new Quota(new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(amount))), new TreeMap<>());
    }

    private static SimCluster full(long seed) {
        var cluster = new SimCluster(seed, 3)
                .keepRunning("low", LOW, "run", Duration.ofDays(7))
                .keepRunning("high", HIGH, "run", Duration.ofDays(7));
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));
        cluster.master().setPriorities(Map.of(LOW, Optional.of(new RolePriority(-1, true))));
        cluster.want("low", 100);
        cluster.runUntil("low fills the cluster", Duration.ofMinutes(2), () -> cluster.running("low") == ALL);
        cluster.master().setQuotas(Map.of(HIGH, cpus(GUARANTEED / 2.0)));
        cluster.want("high", GUARANTEED);
        return cluster;
    }

    @Test
    void shouldGiveARoleWhatItIsGuaranteedAndNoMore() {
        // given
        var cluster = full(5);

        // when
        cluster.runUntil("high has its guarantee", Duration.ofMinutes(5), () -> cluster.running("high") == GUARANTEED);
        cluster.run(Duration.ofMinutes(5));

        // then
        assertThat(cluster.running("high")).isEqualTo(GUARANTEED);
        assertThat(cluster.running("low")).isEqualTo(ALL - GUARANTEED);
        assertThat(cluster.world().reached().get("reason CONTAINER_PREEMPTED")).isEqualTo(GUARANTEED);
    }

    @Test
    void shouldDoSoWhateverDies() {
        for (long seed = 1; seed <= 2; seed++) {
            // given
            var cluster = full(seed);

            // when
            for (int round = 0; round < 12; round++) {
                cluster.run(Duration.ofMillis(3_000 + 1_171L * round));
                if (round % 2 == 0) {
                    cluster.master().kill();
                } else {
                    cluster.agents().get(round % 3).kill();
                }
                cluster.run(Duration.ofMillis(300));
                cluster.heal();
            }

            // then
            cluster.runUntil(
                    "high has its guarantee", Duration.ofMinutes(5), () -> cluster.running("high") == GUARANTEED);
        }
    }

    /** That I14 sees what it is to see: turns are judged as if something else had been decided, or said. */
    private static Optional<String> brokenIf(UnaryOperator<Turn> otherwise) {
        return brokenIf(otherwise, "I14");
    }

    private static Optional<String> brokenIf(UnaryOperator<Turn> otherwise, String about) {
        var invariant = new PreemptionInvariant(SimCluster.PREEMPT_AFTER);
        return LIFE.stream()
                .flatMap(told ->
                        invariant
                                .brokenBy(otherwise.apply(told.turn()), told.at(), told.at(), kill -> told.at())
                                .stream())
                .filter(sentence -> sentence.contains(about))
                .findFirst();
    }

    private static UnaryOperator<Turn> decided(DurableChange change) {
        return turn -> new Turn(
                turn.number(),
                turn.changes(),
                turn.effects(),
                new ClusterState(
                        DecidedAppliers.apply(turn.after().decided(), change),
                        turn.after().live()));
    }

    private static Turn with(Turn turn, List<Change> changes) {
        return new Turn(turn.number(), changes, turn.effects(), turn.after());
    }

    @Test
    void shouldSeeNothingWhereRulesAreKept() {
        assertThat(brokenIf(turn -> turn)).isEmpty();
        assertThat(LIFE)
                .anyMatch(told -> !PreemptionInvariant.victims(told.turn()).isEmpty());
    }

    @Test
    void shouldMeasureTheWaitBetweenPreemptionsFromDecisionToDecision() {
        assertThat(preemptsTwiceInOneRelease(SimCluster.PREEMPT_AFTER)).isEmpty();
        assertThat(preemptsTwiceInOneRelease(SimCluster.PREEMPT_AFTER.minusMillis(1))
                        .orElseThrow())
                .contains("and again at");
    }

    private static Optional<String> preemptsTwiceInOneRelease(Duration decidedApart) {
        var earlier = LIFE.stream()
                .takeWhile(told -> PreemptionInvariant.victims(told.turn()).isEmpty())
                .toList();
        var before = with(earlier.getLast().turn(), List.of());
        var preemption = LIFE.get(earlier.size());
        var released = preemption.at();
        var invariant = new PreemptionInvariant(SimCluster.PREEMPT_AFTER);
        for (var turn : List.of(before, preemption.turn(), before)) {
            assertThat(invariant.brokenBy(turn, released, released, kill -> released.minus(decidedApart)))
                    .isEmpty();
        }
        return invariant.brokenBy(preemption.turn(), released, released, kill -> released);
    }

    @Test
    void shouldSeeAVictimOfTheSamePriority() {
        var same = new RolePrioritySet(LOW, Optional.of(new RolePriority(0, true)));
        assertThat(brokenIf(decided(same)).orElseThrow())
                .contains("of role 'low' (0, preemptible) must not be preempted");
    }

    @Test
    void shouldSeeAVictimThatIsNotPreemptible() {
        var spared = new RolePrioritySet(LOW, Optional.of(new RolePriority(-1, false)));
        assertThat(brokenIf(decided(spared)).orElseThrow()).contains("of role 'low' (-1) must not be preempted");
    }

    @Test
    void shouldSeeAVictimTooMany() {
        var less = new RoleQuotaSet(HIGH, cpus((GUARANTEED - 2) / 2.0));
        assertThat(brokenIf(decided(less)).orElseThrow()).endsWith("was preempted for role 'high' unnecessarily.");
    }

    @Test
    void shouldSeeAGuaranteeThatIsCut() {
        var promised = new RoleQuotaSet(LOW, cpus(ALL / 2.0 - 1));
        assertThat(brokenIf(decided(promised)).orElseThrow())
                .isEqualTo("I14: role 'low' falls below its guarantee of 'cpus'.");
    }

    @Test
    void shouldSeeAVictimForWhoLacksNothing() {
        assertThat(brokenIf(decided(new RoleQuotaSet(HIGH, Quota.NONE))).orElseThrow())
                .startsWith("I14: role 'high' already has its guarantee");
    }

    @Test
    void shouldSeeAnOfferOfWhatIsKept() {
        assertThat(brokenIf(turn -> with(
                                turn,
                                turn.changes().stream()
                                        .map(change -> change instanceof AgentNominated nominated
                                                ? new AgentNominated(nominated.agentId(), new Role("else"))
                                                : change)
                                        .toList()))
                        .orElseThrow())
                .contains("is held for role 'else' but was offered to role 'high'");
    }

    @Test
    void shouldSeeAnAgentThatIsKeptForEver() {
        assertThat(brokenIf(
                        turn -> with(
                                turn,
                                turn.changes().stream()
                                        .filter(change -> !(change instanceof NominationEnded))
                                        .toList()),
                        "has been held too long for role 'high', since"))
                .isPresent();
    }
}
