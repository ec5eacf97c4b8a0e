package io.moorage.master.explain;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.engine.explain.Amounts;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.Sight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds and names the tasks and holds that are in the way of waiting work. Not thread-safe. */
final class Obstacles {
    /** Keeps a list of many waiting workloads cheap in a large cluster. */
    private static final int AGENTS_COMPARED_MAX = 64;

    private static final int GROUPS_NAMED_MAX = 3;

    private final ClusterState state;
    private final Sight sight;
    private final Map<AgentId, List<Hold>> holds;
    private final Map<Need, Optional<LiveAgent>> closest = new HashMap<>();
    private final Map<Need, List<LiveTask>> revocable = new HashMap<>();
    private final List<LiveAgent> agents;

    private record Need(Role role, Resources task, AgentChoice agents, boolean gang) {}

    private record Group(FrameworkId frameworkId, Role role) {}

    Obstacles(ClusterState state, List<Hold> holds, Sight sight) {
        this.state = state;
        this.sight = sight;
        this.holds = holds.stream().collect(Collectors.groupingBy(Hold::agentId));
        agents = state.offerableAgents();
    }

    /** Returns the agent that comes closest to taking the demand's first task, if any is large enough. */
    Optional<LiveAgent> closest(Demand demand) {
        return closest.computeIfAbsent(
                need(demand),
                need -> agents.stream()
                        .filter(suits(need))
                        .limit(AGENTS_COMPARED_MAX)
                        .min(Comparator.comparingDouble(agent -> shortage(need, agent))));
    }

    private static Need need(Demand demand) {
        var shape = demand.shapes().getFirst();
        return new Need(demand.role(), shape.resources().flattened().scalars(), shape.agents(), demand.together());
    }

    /** Returns the revocable tasks of other roles on the first agent where they keep a revocable task of the demand out. */
    List<LiveTask> revocableTasks(Demand demand) {
        return revocable.computeIfAbsent(need(demand), need -> revocableTasks(need, role -> !role.equals(need.role())));
    }

    /** Returns whether revocable tasks of any role, including the demand's own, keep a revocable task of the demand out. */
    boolean anyRevocableTask(Demand demand) {
        return !revocableTasks(need(demand), role -> true).isEmpty();
    }

    private List<LiveTask> revocableTasks(Need need, Predicate<Role> roles) {
        return agents.stream()
                .filter(agent -> agent.lendsIdleResources()
                        && agent.used().anyRevocable()
                        && !agent.estimate().paused())
                .filter(suits(need))
                .limit(AGENTS_COMPARED_MAX)
                .map(agent -> revocableTasks(need, agent, roles))
                .filter(tasks -> !tasks.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static List<LiveTask> revocableTasks(Need need, LiveAgent agent, Predicate<Role> roles) {
        var others = agent.tasks().values().stream()
                .filter(task ->
                        !task.latest().terminal() && task.info().resources().anyRevocable() && roles.test(task.role()))
                .toList();
        var idle = agent.unused().allocatableTo(need.role()).scalars().plus(agent.reclaimed());
        var held = agent.used().revocable().scalars();
        boolean fits = !need.gang() && idle.minusUpTo(held).contains(need.task());
        return !fits && idle.plus(total(others)).minusUpTo(held).contains(need.task()) ? others : List.of();
    }

    private static Predicate<LiveAgent> suits(Need need) {
        var only = Set.copyOf(need.agents().only());
        var except = Set.copyOf(need.agents().except());
        var constraints = OfferRules.matcher(need.agents().constraints());
        return agent -> (only.isEmpty() || only.contains(agent.id()))
                && !except.contains(agent.id())
                && constraints.test(agent.info())
                && Amounts.lack(need.task(), agent.info().resources().allocatableTo(need.role()))
                        .isEmpty();
    }

    private static double shortage(Need need, LiveAgent agent) {
        var lack = Amounts.lack(need.task(), agent.unused().allocatableTo(need.role()));
        // An agent with room for one member tells little about why a gang waits.
        return lack.isEmpty() && need.gang()
                ? Double.MAX_VALUE
                : lack.byName().keySet().stream()
                        .mapToDouble(name -> lack.units(name) / need.task().units(name))
                        .sum();
    }

    /** Returns the regular tasks that use what the demand lacks on the closest agent. */
    List<LiveTask> tasks(Demand demand) {
        var task = demand.shapes().getFirst().resources().flattened().scalars();
        return closest(demand).stream()
                .flatMap(agent -> {
                    var lack = Amounts.lack(task, agent.unused().allocatableTo(demand.role()));
                    var needed = lack.isEmpty() && demand.together() ? task : lack;
                    return agent.tasks().values().stream()
                            .filter(one -> !one.latest().terminal()
                                    && !one.info().resources().anyRevocable())
                            .filter(one -> !Amounts.lack(needed, one.info().resources())
                                    .equals(needed));
                })
                .toList();
    }

    /** Returns the running tasks that are to supply these holds. */
    List<LiveTask> awaited(List<Hold> own) {
        return own.stream()
                .flatMap(hold -> state.agent(hold.agentId()).stream()
                        .flatMap(agent -> hold.awaited().stream().map(agent.tasks()::get)))
                .filter(task -> task != null && !task.latest().terminal())
                .toList();
    }

    /** Returns a hold on the agent that is for other work. */
    Optional<Hold> foreignHold(DemandKey key, Demand demand, LiveAgent agent) {
        return holds.getOrDefault(agent.id(), List.of()).stream()
                .filter(hold -> !isFor(hold, key, demand))
                .findFirst();
    }

    static boolean isFor(Hold hold, DemandKey key, Demand demand) {
        return hold.frameworkId().equals(key.frameworkId())
                && (hold.replacement()
                        ? demand.replaces().stream()
                                .anyMatch(task -> task.value().equals(hold.workload()))
                        : hold.workload().equals(key.id()));
    }

    boolean visible(FrameworkId frameworkId, Role role) {
        return sight.role(role) && sight.tasksInRole(state, frameworkId, role);
    }

    /** Names the work that a hold is for. */
    String name(Hold hold) {
        return visible(hold.frameworkId(), hold.role())
                ? "%s'%s' in role '%s'"
                        .formatted(
                                hold.replacement() ? "the replacement of task " : "",
                                hold.workload(),
                                hold.role().value())
                : "other work";
    }

    /** Names tasks by framework and role, the groups with the most CPUs first. */
    String name(List<LiveTask> tasks) {
        var groups = tasks.stream()
                .filter(task -> visible(task.key().frameworkId(), task.role()))
                .sorted(Comparator.comparing(task -> task.info().name()))
                .collect(Collectors.groupingBy(
                        task -> new Group(task.key().frameworkId(), task.role()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        var named = groups.values().stream()
                .sorted(Comparator.comparingDouble(group -> -total(group).units(Resources.CPUS)))
                .limit(GROUPS_NAMED_MAX)
                .toList();
        var parts = new ArrayList<>(named.stream().map(this::group).toList());
        if (named.stream().mapToInt(List::size).sum() < tasks.size()) {
            parts.add("other tasks");
        }
        return String.join(", and ", parts);
    }

    private String group(List<LiveTask> tasks) {
        var first = tasks.getFirst();
        return "task '%s'%s of framework '%s' in role '%s' (%s)"
                .formatted(
                        first.info().name(),
                        tasks.size() == 1 ? "" : " and %d more".formatted(tasks.size() - 1),
                        frameworkName(first.key().frameworkId()),
                        first.role().value(),
                        Amounts.text(total(tasks)));
    }

    String frameworkName(FrameworkId id) {
        return state.decided()
                .framework(id)
                .map(framework -> framework.info().name())
                .orElse(id.value());
    }

    private static Resources total(List<LiveTask> tasks) {
        return Resources.sum(tasks.stream()
                .map(task -> task.info().resources().flattened().scalars())
                .toList());
    }
}
