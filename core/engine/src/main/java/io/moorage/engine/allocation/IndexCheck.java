package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveTask;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Counts from the state alone what an index kept up change by change; tests and the simulation ask it after every turn. */
final class IndexCheck {
    private final AllocationIndex index;
    private final ClusterState state;
    private final List<String> problems = new ArrayList<>();

    private IndexCheck(AllocationIndex index, ClusterState state) {
        this.index = index;
        this.state = state;
    }

    /** A sentence for each difference. */
    static List<String> problems(AllocationIndex index, ClusterState state) {
        var check = new IndexCheck(index, state);
        check.agents();
        check.claimants();
        check.reserved();
        check.revocable();
        check.shared();
        check.rules();
        check.problems.addAll(index.shares().problems());
        check.problems.addAll(index.filters().problems());
        return check.problems;
    }

    private void agents() {
        var total = index.dimensions().vector(index.accounts().ofCluster());
        for (var agent : state.agents()) {
            if (agent.endingTasks()
                    != agent.tasks().values().stream().filter(LiveTask::ending).count()) {
                problems.add("'%s' counts %d ending tasks.".formatted(agent.id().value(), agent.endingTasks()));
            }
            int slot = index.agents().slot(agent.id());
            var offers = state.live().offers().all().stream()
                    .filter(offer -> offer.agentId().equals(agent.id()))
                    .toList();
            if (!index.offersOf(state, agent.id()).equals(offers)) {
                problems.add("'%s' is offered as %s.".formatted(agent.id().value(), offers));
            }
            var free =
                    state.whyNotOffered(agent.id()).isEmpty() ? agent.unused().offerable() : Resources.NONE;
            for (var offer : offers) {
                free = free.offerableBeside(offer.resources());
            }
            free = index.agents().withoutHolds(slot, free);
            var indexed = index.agents().settled(slot, state);
            if (!indexed.equals(free)) {
                problems.add("'%s' has '%s' free, the index says '%s'."
                        .formatted(agent.id().value(), free, indexed));
            }
            if (agent.connected()) {
                index.dimensions().add(agent.info().resources().flattened(), 1, total, 0);
            }
        }
        if (!Arrays.equals(total, index.accounts().total())) {
            problems.add("The agents have %s, the index says %s."
                    .formatted(
                            Arrays.toString(total),
                            Arrays.toString(index.accounts().total())));
        }
    }

    private void reserved() {
        var counted = new ReservedTable(index.dimensions());
        for (var agent : state.agents()) {
            counted.has(agent.info().resources(), 1);
            agent.uses().stream()
                    .filter(use -> alive(use.frameworkId()))
                    .forEach(use -> counted.holds(use.role(), regular(agent.id(), use.resources()), 1));
        }
        state.live()
                .offers()
                .all()
                .forEach(offer -> counted.holds(offer.role(), regular(offer.agentId(), offer.resources()), 1));
        if (!counted.toString().equals(index.accounts().reserved().toString())) {
            problems.add("Beside what is held counts '%s', the index says '%s'."
                    .formatted(counted, index.accounts().reserved()));
        }
    }

    private void shared() {
        var counted = new SharedVolumes();
        for (var agent : state.agents()) {
            agent.tasks().values().stream()
                    .filter(task -> !task.latest().terminal())
                    .forEach(task -> share(
                            counted,
                            new Claimant(task.key().frameworkId(), task.role()),
                            agent.id(),
                            task.info().resources()));
        }
        state.live()
                .offers()
                .all()
                .forEach(offer -> share(
                        counted, new Claimant(offer.frameworkId(), offer.role()), offer.agentId(), offer.resources()));
        if (!counted.equals(index.shares().shared())) {
            problems.add("Shared volumes are held as %s, the index says %s."
                    .formatted(counted, index.shares().shared()));
        }
    }

    private void share(SharedVolumes into, Claimant claimant, AgentId agentId, Resources some) {
        int number = index.claimants().find(claimant.frameworkId(), claimant.role());
        if (!alive(claimant.frameworkId()) || number < 0) {
            return;
        }
        for (int node = index.claimants().leaf(number);
                node != RoleTree.ROOT;
                node = index.shares().roles().parent(node)) {
            into.hold(node, agentId, some, 1);
        }
    }

    private void rules() {
        for (var framework : state.live().frameworks().values()) {
            for (var role : framework.info().roles()) {
                int claimant = index.claimants().find(framework.id(), role);
                if (claimant >= 0 && framework.connected()) {
                    var tests = index.rules()
                            .forClaimant(state.decided(), framework.id(), role)
                            .tests(framework.info(), role);
                    state.agents().stream()
                            .flatMap(agent ->
                                    index.eligibility().problem(agent.slot(), agent.info(), claimant, tests).stream())
                            .forEach(problems::add);
                }
            }
        }
    }

    private Resources regular(AgentId agentId, Resources some) {
        return index.revocable().regular(agentId, some);
    }

    private Map<Claimant, long[]> held(BiFunction<AgentId, Resources, Resources> part) {
        Map<Claimant, long[]> held = new HashMap<>();
        for (var agent : state.agents()) {
            for (var use : agent.uses()) {
                hold(held, new Claimant(use.frameworkId(), use.role()), part.apply(agent.id(), use.resources()));
            }
        }
        for (var offer : state.live().offers().all()) {
            hold(held, new Claimant(offer.frameworkId(), offer.role()), part.apply(offer.agentId(), offer.resources()));
        }
        return held;
    }

    private void revocable() {
        var held = held(index.revocable()::lent);
        for (var framework : state.live().frameworks().values()) {
            for (int claimant : index.claimants().of(framework.id())) {
                var name = index.claimants().claimant(claimant);
                var counted =
                        held.getOrDefault(name, new long[index.dimensions().count()]);
                var indexed = index.revocable().held(claimant);
                if (!Arrays.equals(counted, indexed)) {
                    problems.add("%s holds %s as revocable, the index says %s."
                            .formatted(name, Arrays.toString(counted), Arrays.toString(indexed)));
                }
            }
        }
    }

    private boolean alive(FrameworkId id) {
        return state.live().framework(id).isPresent();
    }

    private void claimants() {
        var held = held(this::regular);
        for (var framework : state.live().frameworks().values()) {
            for (var role : framework.info().roles()) {
                var claimant = new Claimant(framework.id(), role);
                held.computeIfAbsent(
                        claimant, key -> new long[index.dimensions().count()]);
                int number = index.claimants().find(framework.id(), role);
                boolean wants = framework.connected()
                        && !framework.suppressed().contains(role)
                        && !index.silentRoles(framework.id()).contains(role);
                if (wants != (number >= 0 && index.claimants().wants(number))) {
                    problems.add("%s wants offers: %s, the index says otherwise.".formatted(claimant, wants));
                }
                if (wants
                        && index.optimists().shares(number)
                                != framework.info().offerTerms(role).optimistic()) {
                    problems.add("%s shares its offers or not, the index says otherwise.".formatted(claimant));
                }
            }
        }
        held.forEach(this::compare);
        offers();
    }

    private void offers() {
        var counted = new HashMap<Claimant, Integer>();
        state.live()
                .offers()
                .all()
                .forEach(offer -> counted.merge(new Claimant(offer.frameworkId(), offer.role()), 1, Integer::sum));
        for (var framework : state.live().frameworks().values()) {
            for (int claimant : index.claimants().of(framework.id())) {
                int wanted = counted.getOrDefault(index.claimants().claimant(claimant), 0);
                if (index.held().of(claimant) != wanted) {
                    problems.add("%s holds %d offers, the index says %d."
                            .formatted(
                                    index.claimants().claimant(claimant),
                                    wanted,
                                    index.held().of(claimant)));
                }
            }
        }
    }

    private void hold(Map<Claimant, long[]> held, Claimant claimant, Resources resources) {
        if (alive(claimant.frameworkId())) {
            index.dimensions()
                    .add(
                            resources,
                            1,
                            held.computeIfAbsent(
                                    claimant, key -> new long[index.dimensions().count()]),
                            0);
        }
    }

    private void compare(Claimant claimant, long[] amounts) {
        int number = index.claimants().find(claimant.frameworkId(), claimant.role());
        var indexed = number < 0
                ? new long[amounts.length]
                : index.shares().held(index.claimants().leaf(number));
        if (!Arrays.equals(amounts, indexed)) {
            problems.add("%s holds %s, the index says %s."
                    .formatted(claimant, Arrays.toString(amounts), Arrays.toString(indexed)));
        }
    }
}
