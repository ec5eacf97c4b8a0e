package io.moorage.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.TestTier;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.DecidedAppliers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which tasks are ended for so much room, by example and against a model that tries every set of tasks. */
@Tag("simulation")
class VictimSearchTest {
    private static final Role BATCH = new Role("batch");
    private static final Role OWED = new Role("owed");
    private static final int SEEDS = TestTier.seeds(500, 3_000);

    private final List<AgentRoom> agents = new ArrayList<>();
    private Decided decided = Decided.EMPTY;
    private int tasks;

    private void agent(Resources free, Candidate... candidates) {
        agents.add(new AgentRoom(new AgentId("a" + agents.size()), agents.size(), free, List.of(candidates)));
    }

    private Candidate task(Role role, int priority, double cpus) {
        return new Candidate(
                new TaskKey(new FrameworkId("f"), new TaskId("t" + tasks++)),
                role,
                priority,
                Resources.of(cpus, cpus * 100, 0));
    }

    private static Resources held(Role role, Collection<Candidate> by) {
        return by.stream()
                .filter(candidate -> candidate.role().within(role))
                .map(Candidate::frees)
                .reduce(Resources.NONE, Resources::plus);
    }

    private List<Candidate> all() {
        return agents.stream().flatMap(agent -> agent.candidates().stream()).toList();
    }

    private void guarantee(Role role, double cpus) {
        var quota = new Quota(new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(cpus))), new TreeMap<>());
        decided = DecidedAppliers.apply(decided, new RoleQuotaSet(role, quota));
    }

    private List<Candidate> cheapest(Resources need) {
        var search =
                new VictimSearch(leastFirst -> losable(leastFirst.reversed()).reversed());
        return agents.stream()
                .flatMap(agent -> search.on(agent, need).stream())
                .min(Victims.BEST_FIRST)
                .map(Victims::tasks)
                .orElse(List.of());
    }

    private List<String> victims(double cpus) {
        return cheapest(Resources.of(cpus, 0, 0)).stream()
                .map(victim -> victim.task().taskId().value())
                .sorted()
                .toList();
    }

    @Test
    void shouldTakeTheLowestPriorityThenTheFewestThenTheLeast() {
        // given
        agent(Resources.NONE, task(BATCH, 5, 1), task(BATCH, 0, 1), task(BATCH, 0, 1), task(BATCH, 0, 4));

        // then
        assertThat(victims(1)).containsExactly("t2");
        assertThat(victims(2)).containsExactly("t3");
        assertThat(victims(5)).containsExactly("t2", "t3");
        assertThat(victims(7)).containsExactly("t0", "t1", "t2", "t3");
    }

    @Test
    void shouldTakeTheAgentWhoseVictimsMatterLeast() {
        // given
        agent(Resources.NONE, task(BATCH, 5, 1));
        agent(Resources.NONE, task(BATCH, 1, 1), task(BATCH, 1, 1));
        agent(Resources.of(1, 0, 0), task(BATCH, 1, 3));

        // then
        assertThat(victims(2)).containsExactly("t3");
        assertThat(victims(1)).as("which its frameworks do not take").isEmpty();
    }

    @Test
    void shouldCountAMemberAsItsWholeGang() {
        var members = List.of(task(BATCH, 0, 1), task(BATCH, 0, 1), task(BATCH, 0, 1));
        var keys = members.stream().map(Candidate::task).toList();
        var gang = members.stream().map(one -> new Candidate(one.task(), one.role(), 0, one.frees(), keys, 0));
        agent(
                Resources.NONE,
                Stream.concat(gang, Stream.of(task(BATCH, 0, 1), task(BATCH, 0, 1)))
                        .toArray(Candidate[]::new));

        assertThat(victims(2)).containsExactly("t3", "t4");
        assertThat(victims(3)).as("the gang is lost in any case").containsExactly("t0", "t1", "t2");
    }

    @Test
    void shouldFindWhatTryingEverySetFinds() {
        int some = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            // given
            var random = new Random(seed);
            agents.clear();
            decided = Decided.EMPTY;
            randomAgents(random);
            if (random.nextBoolean()) {
                guarantee(OWED, random.nextInt(5));
            }
            var need = Resources.of(1 + random.nextInt(4), 100 * random.nextInt(4), 0);

            // when
            var victims = cheapest(need);
            var expected = tryAll(need);

            // then
            if (expected.isPresent()) {
                assertThat(victims).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(expected.get());
                some += victims.isEmpty() ? 0 : 1;
            }
        }
        assertThat(some).isGreaterThan(SEEDS / 4);
    }

    private void randomAgents(Random random) {
        int count = 1 + random.nextInt(3);
        for (int i = 0; i < count; i++) {
            var free = Resources.of(random.nextInt(2), 100 * random.nextInt(2), 0);
            agent(
                    free,
                    IntStream.range(0, random.nextInt(6))
                            .mapToObj(n -> task(
                                    random.nextInt(3) == 0 ? OWED : BATCH,
                                    random.nextInt(3),
                                    0.5 * (1 + random.nextInt(4))))
                            .toArray(Candidate[]::new));
        }
    }

    /** Of all sets of tasks of one agent that make enough room: the one that spares the most important, and so on down. */
    private Optional<List<Candidate>> tryAll(Resources need) {
        var best = new ArrayList<Victims>();
        for (var agent : agents) {
            for (int direction = -1; direction <= 1; direction += 2) {
                int sign = direction;
                var importantFirst = new ArrayList<>(agent.candidates());
                importantFirst.sort(Comparator.comparingInt((Candidate one) -> -one.priority())
                        .thenComparingDouble(one -> sign * VictimSearch.part(one.frees(), need))
                        .thenComparing(one -> one.task().toString()));
                spareMost(agent, need, losable(importantFirst)).ifPresent(best::add);
            }
        }
        return best.stream().min(Victims.BEST_FIRST).map(Victims::tasks);
    }

    /** Without those that their role cannot lose after the less important ones. */
    private List<Candidate> losable(List<Candidate> importantFirst) {
        var lost = new ArrayList<Candidate>();
        for (var candidate : importantFirst.reversed()) {
            lost.add(candidate);
            var rest = new ArrayList<>(all());
            rest.removeAll(lost);
            boolean kept = decided.roles().values().stream()
                    .allMatch(role -> !candidate.role().within(role.role())
                            || held(role.role(), rest).thousandths(Resources.CPUS)
                                    >= role.quota().guarantee(Resources.CPUS));
            if (!kept) {
                lost.remove(candidate);
            }
        }
        return importantFirst.stream().filter(lost::contains).toList();
    }

    private static Optional<Victims> spareMost(AgentRoom agent, Resources need, List<Candidate> importantFirst) {
        int size = importantFirst.size();
        // The bit of the most important is the highest: the smallest number of a set that will do spares the most.
        for (int set = 0; set < 1 << size; set++) {
            var ended = new ArrayList<Candidate>();
            for (int i = 0; i < size; i++) {
                if ((set & 1 << (size - 1 - i)) != 0) {
                    ended.add(importantFirst.get(i));
                }
            }
            var room = ended.stream().map(Candidate::frees).reduce(agent.free(), Resources::plus);
            if (VictimSearch.covers(room, need)) {
                return Optional.of(new Victims(agent.agentId(), agent.slot(), ended, VictimSearch.part(room, need)));
            }
        }
        return Optional.empty();
    }
}
