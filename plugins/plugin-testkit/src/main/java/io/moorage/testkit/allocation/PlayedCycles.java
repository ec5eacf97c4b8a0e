package io.moorage.testkit.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.MinAllocatable;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.ClaimantSet;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.RefusedBundle;
import io.moorage.api.allocation.SnapshotAllocator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * A cluster in cycles: a plan, then everybody answers. Some use what they are offered for a cycle, some for three, some decline it and
 * refuse that agent for a while. Whoever could have had something in {@link #CYCLES_PER_CLAIMANT} cycles for each claimant, one after
 * the other, and got nothing starves.
 */
final class PlayedCycles {
    static final int CYCLES_PER_CLAIMANT = 4;
    private static final int ROUNDS = 3;
    private static final int REFUSED_FOR = 3;
    private static final List<Role> ROLES = List.of(new Role("web"), new Role("web/shop"), Role.DEFAULT);

    private final long seed;
    private final SnapshotAllocator allocator;
    private final List<AgentInfo> agents = new ArrayList<>();
    private final List<Player> players = new ArrayList<>();
    private final Map<AgentId, Integer> takenUntil = new HashMap<>();
    private int cycle;

    private enum Answer {
        USES,
        USES_LONG,
        DECLINES
    }

    private static final class Player {
        private final int number;
        private final Role role;
        private final Answer answer;
        private final Map<AgentId, Integer> refusedUntil = new HashMap<>();
        private final Map<AgentId, Integer> heldUntil = new HashMap<>();
        private long offers;
        private int inVain;

        Player(int number, Role role, Answer answer) {
            this.number = number;
            this.role = role;
            this.answer = answer;
        }

        FrameworkId id() {
            return new FrameworkId("f" + number);
        }
    }

    PlayedCycles(long seed, SnapshotAllocator allocator) {
        this.seed = seed;
        this.allocator = allocator;
        var random = new Random(seed);
        int agentCount = 1 + random.nextInt(5);
        for (int number = 0; number < agentCount; number++) {
            var all = Resources.of(1 + random.nextInt(4), 1024, 0);
            agents.add(new AgentInfo("a" + number, "10.0.0." + number, 5051, all, new TreeMap<>(), "test"));
        }
        int playerCount = 2 + random.nextInt(7);
        for (int number = 0; number < playerCount; number++) {
            players.add(new Player(
                    number,
                    ROLES.get(random.nextInt(ROLES.size())),
                    Answer.values()[random.nextInt(Answer.values().length)]));
        }
    }

    void play() {
        int bound = CYCLES_PER_CLAIMANT * players.size();
        for (cycle = 0; cycle < ROUNDS * bound; cycle++) {
            takenUntil.values().removeIf(until -> until <= cycle);
            players.forEach(player -> {
                player.refusedUntil.values().removeIf(until -> until <= cycle);
                player.heldUntil.values().removeIf(until -> until <= cycle);
            });
            var snapshot = snapshot();
            var plan = allocator.plan(snapshot);
            for (var player : players) {
                judge(player, snapshot, plan, bound);
            }
            plan.forEach(this::answer);
        }
    }

    private void judge(Player player, AllocationSnapshot snapshot, List<Grant> plan, int bound) {
        boolean got = plan.stream().anyMatch(grant -> grant.frameworkId().equals(player.id()));
        var claimant = snapshot.claimants().get(player.number);
        var draft = new PlanDraft(snapshot);
        boolean could = snapshot.agents().stream()
                .anyMatch(agent -> !draft.most(agent, claimant).isEmpty());
        player.inVain = got ? 0 : player.inVain + (could ? 1 : 0);
        if (player.inVain > bound) {
            throw new AssertionError(
                    "Framework '%s' is starved (seed %d): it was eligible for an offer in %d cycles and received none (claimants: %d, agents: %d)."
                            .formatted(player.id().value(), seed, player.inVain, players.size(), agents.size()));
        }
    }

    private void answer(Grant grant) {
        var player = players.stream()
                .filter(one -> one.id().equals(grant.frameworkId()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "The plan refers to unknown framework '%s'.".formatted(grant.frameworkId())));
        player.offers++;
        switch (player.answer) {
            case USES -> use(player, grant, 2);
            case USES_LONG -> use(player, grant, 4);
            case DECLINES -> player.refusedUntil.put(grant.agentId(), cycle + 1 + REFUSED_FOR);
        }
    }

    private void use(Player player, Grant grant, int cycles) {
        takenUntil.put(grant.agentId(), cycle + cycles);
        player.heldUntil.put(grant.agentId(), cycle + cycles);
    }

    private AllocationSnapshot snapshot() {
        var offerable = new ArrayList<OfferableAgent>();
        var total = Resources.NONE;
        for (var info : agents) {
            var id = new AgentId(info.hostname());
            total = total.plus(info.resources());
            if (!takenUntil.containsKey(id)) {
                var refusing = ClaimantSet.of(players.stream()
                        .filter(player -> player.refusedUntil.containsKey(id))
                        .mapToInt(player -> player.number)
                        .toArray());
                offerable.add(new OfferableAgent(
                        id,
                        info,
                        info.resources(),
                        ClaimantSet.NOBODY,
                        List.of(new RefusedBundle(info.resources(), refusing))));
            }
        }
        return new AllocationSnapshot(
                cycle,
                offerable,
                players.stream().map(this::claimant).toList(),
                List.of(),
                amounts(total),
                Set.of(),
                Integer.MAX_VALUE);
    }

    private Claimant claimant(Player player) {
        var held = agents.stream()
                .filter(info -> player.heldUntil.containsKey(new AgentId(info.hostname())))
                .map(AgentInfo::resources)
                .reduce(Resources.NONE, Resources::plus);
        return new Claimant(
                player.number,
                player.id(),
                player.role,
                true,
                amounts(held),
                player.offers,
                0,
                Optional.empty(),
                MinAllocatable.DEFAULT,
                Set.of());
    }

    private static TreeMap<String, Scalar> amounts(Resources some) {
        var amounts = new TreeMap<String, Scalar>();
        some.byName().forEach((name, value) -> amounts.put(name, (Scalar) value));
        return amounts;
    }
}
