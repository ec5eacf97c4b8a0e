package io.moorage.master.mesos.operator;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.endpoints.AgentMessages;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.Sight;
import io.moorage.engine.state.VisibleStateApplier;
import io.moorage.link.RunningExecutor;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.FrameworkPast;
import io.moorage.master.history.RecordedTask;
import io.moorage.master.loop.Published;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.reclaim.LentHoldings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One published state in the order in which Mesos tells of it. For one thread. */
final class Cluster {
    private final Published published;
    private final ClusterState state;
    private final ClusterHistory clusterHistory;
    private final List<Agent> agents;
    private final LentHoldings lent;
    private final Map<AgentId, List<MadeOffer>> offersByAgent;
    private final Map<FrameworkId, List<MadeOffer>> offersByFramework;
    private final Map<FrameworkId, List<LiveTask>> tasksByFramework = new HashMap<>();
    private final Map<FrameworkId, List<PlacedExecutor>> executorsByFramework;

    Cluster(Published published, ClusterHistory clusterHistory) {
        this.published = published;
        this.state = published.state();
        this.clusterHistory = clusterHistory;
        lent = new LentHoldings(state);
        var offers = state.live().offers().all();
        offersByAgent = offers.stream().collect(Collectors.groupingBy(MadeOffer::agentId));
        offersByFramework = offers.stream().collect(Collectors.groupingBy(MadeOffer::frameworkId));
        agents = state.decided().agents().values().stream()
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .flatMap(admitted -> agent(
                        state,
                        admitted,
                        offersByAgent.getOrDefault(admitted.id(), List.of()),
                        Sight.ALL,
                        clusterHistory)
                        .stream())
                .toList();
        executorsByFramework = executors(state)
                .collect(Collectors.groupingBy(placed -> placed.executor().frameworkId()));
        for (var agent : agents) {
            for (var task : agent.tasks()) {
                tasksByFramework
                        .computeIfAbsent(task.key().frameworkId(), id -> new ArrayList<>())
                        .add(task);
            }
        }
    }

    private static Optional<Agent> agent(
            ClusterState state,
            AdmittedAgent admitted,
            List<MadeOffer> offers,
            Sight sight,
            ClusterHistory clusterHistory) {
        return state.live()
                .agent(admitted)
                .map(live -> VisibleStateApplier.apply(state, live, sight))
                .map(live -> new Agent(
                        admitted,
                        live,
                        live.tasks().values().stream()
                                .sorted(Comparator.comparing(
                                        task -> task.key().taskId().value()))
                                .toList(),
                        offers,
                        live.connected() && state.whyNotOffered(admitted.id()).isEmpty(),
                        clusterHistory.reregistered(admitted.id())));
    }

    /** What somebody may see of one agent, without what is offered of it. */
    static Optional<Agent> agent(ClusterState state, AgentId id, Sight sight, ClusterHistory clusterHistory) {
        return state.decided().agent(id).flatMap(admitted -> agent(state, admitted, List.of(), sight, clusterHistory));
    }

    /** One framework alone, without its tasks that are over. */
    static Optional<Framework> framework(ClusterState state, FrameworkId id, ClusterHistory clusterHistory) {
        return state.decided().framework(id).map(decided -> {
            var live = state.live().framework(id);
            var tasks = live.stream()
                    .flatMap(known -> known.tasks().entrySet().stream())
                    .flatMap(task -> state.agent(task.getValue()).stream()
                            .flatMap(agent ->
                                    Optional.ofNullable(agent.tasks().get(new TaskKey(id, task.getKey()))).stream()))
                    .toList();
            return new Framework(
                    decided,
                    live,
                    tasks,
                    executors(state)
                            .filter(placed -> placed.executor().frameworkId().equals(id))
                            .toList(),
                    state.live().offers().of(id),
                    new LentHoldings(state),
                    clusterHistory,
                    task -> false);
        });
    }

    /**
     * An agent that has registered with this leader.
     *
     * @param tasks by id
     * @param active whether it may be offered
     */
    record Agent(
            AdmittedAgent admitted,
            LiveAgent live,
            List<LiveTask> tasks,
            List<MadeOffer> offers,
            boolean active,
            Optional<Instant> reregistered) {
        String id() {
            return admitted.id().value();
        }

        /** As libprocess names an agent; tools take it apart. */
        String pid() {
            return "slave(1)@" + live.info().ip() + ":" + live.info().port();
        }

        Resources total() {
            return Lending.oversubscribedTotal(live);
        }

        Resources offered() {
            return sum(offers);
        }

        /** What its tasks hold, by the role in which they do. */
        SortedMap<Role, Resources> usedByRole() {
            return heldByRole(tasks, live.executors().values().stream());
        }

        SortedMap<Role, Resources> offeredByRole() {
            return Cluster.offeredByRole(offers);
        }

        /** What is reserved of it, by the role. */
        SortedMap<Role, Resources> reserved() {
            return AgentMessages.reserved(live.info().resources());
        }
    }

    /**
     * A framework that is not over, or one of the last that are.
     *
     * @param tasks that agents have
     * @param tasksSeen which of its unreachable and completed tasks may be shown
     */
    record Framework(
            DecidedFramework decided,
            Optional<LiveFramework> live,
            List<LiveTask> tasks,
            List<PlacedExecutor> executors,
            List<MadeOffer> offers,
            LentHoldings lent,
            ClusterHistory clusterHistory,
            Predicate<RecordedTask> tasksSeen) {
        String id() {
            return decided.id().value();
        }

        boolean connected() {
            return live.filter(LiveFramework::connected).isPresent();
        }

        /** Whether it subscribed with an earlier leader only. */
        boolean recovered() {
            return decided.tornDownAt().isEmpty() && past().registered().isEmpty();
        }

        Resources used() {
            return live.map(lent::allocated)
                    .orElse(Resources.NONE)
                    .plus(lent.of(decided.id()).asRevocable());
        }

        Resources offered() {
            return sum(offers);
        }

        /** Nothing any more once it is over. */
        SortedMap<Role, Resources> usedByRole() {
            return decided.tornDownAt().isPresent()
                    ? Collections.emptySortedMap()
                    : heldByRole(tasks, executors.stream().map(PlacedExecutor::executor));
        }

        SortedMap<Role, Resources> offeredByRole() {
            return Cluster.offeredByRole(offers);
        }

        FrameworkPast past() {
            return clusterHistory.framework(decided.id());
        }

        /** Of one that is over all tasks are, though agents may still be ending them. */
        List<RecordedTask> present() {
            return decided.tornDownAt().isPresent()
                    ? List.of()
                    : tasks.stream().map(clusterHistory::story).toList();
        }

        List<RecordedTask> unreachable() {
            return past().unreachable().stream().filter(tasksSeen).toList();
        }

        List<RecordedTask> completed() {
            return past().completed().stream().filter(tasksSeen).toList();
        }

        Stream<RecordedTask> everyTask() {
            return Stream.of(present(), unreachable(), completed()).flatMap(List::stream);
        }
    }

    /**
     * A role that somebody is in or of which something is decided.
     *
     * @param frameworks that are in it, by id
     */
    record RoleStanding(DecidedRole decided, RoleTotals totals, List<FrameworkId> frameworks) {
        Role role() {
            return decided.role();
        }
    }

    ClusterState state() {
        return state;
    }

    /** Those that have registered with this leader, by when they were admitted. */
    List<Agent> agents() {
        return agents;
    }

    /** Those that an earlier leader knew and whose tasks this one does not know yet. */
    List<AdmittedAgent> awaited() {
        return state.decided().agents().values().stream()
                .filter(agent -> state.live().awaited().containsKey(agent.id()))
                .filter(agent -> state.live().agent(agent).isEmpty())
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .toList();
    }

    long unreachableAgents() {
        return state.decided().agents().values().stream()
                .filter(agent -> agent.standing() == AdmittedAgent.Standing.UNREACHABLE)
                .count();
    }

    /** Those that are not over, by id. */
    List<Framework> frameworks() {
        return frameworks(false).toList();
    }

    /** The last ones that are over. */
    List<Framework> completedFrameworks() {
        return frameworks(true).toList();
    }

    private Stream<Framework> frameworks(boolean over) {
        return state.decided().frameworks().values().stream()
                .filter(framework -> framework.tornDownAt().isPresent() == over)
                .sorted(Comparator.comparing(framework -> framework.id().value()))
                .map(this::framework);
    }

    private Framework framework(DecidedFramework decided) {
        return new Framework(
                decided,
                state.live().framework(decided.id()),
                tasksByFramework.getOrDefault(decided.id(), List.of()),
                executorsByFramework.getOrDefault(decided.id(), List.of()),
                offersByFramework.getOrDefault(decided.id(), List.of()),
                lent,
                clusterHistory,
                task -> published.sight().tasksInRole(state, decided.id(), task.role()));
    }

    /** Those that are not over, and the last ones that are. */
    List<Framework> everyFramework() {
        return Stream.concat(frameworks(false), frameworks(true)).toList();
    }

    List<RoleStanding> roles() {
        var members = new TreeMap<Role, List<FrameworkId>>(Role.BY_TREE);
        for (var framework : frameworks()) {
            for (var role : framework.decided().info().roles()) {
                members.computeIfAbsent(role, any -> new ArrayList<>())
                        .add(framework.decided().id());
            }
        }
        state.decided().roles().keySet().forEach(role -> members.putIfAbsent(role, List.of()));
        return RoleTotals.of(state, members.keySet(), published.sight()::role).entrySet().stream()
                .map(role -> new RoleStanding(
                        state.decided().role(role.getKey()),
                        role.getValue(),
                        List.copyOf(members.getOrDefault(role.getKey(), List.of()))))
                .toList();
    }

    private static SortedMap<Role, Resources> heldByRole(
            Collection<LiveTask> tasks, Stream<RunningExecutor> executors) {
        var held = new TreeMap<Role, Resources>(Role.BY_TREE);
        for (var task : tasks) {
            if (!task.latest().terminal()) {
                held.merge(task.role(), task.info().resources(), Resources::plus);
            }
        }
        executors.forEach(
                executor -> held.merge(executor.role(), executor.info().resources(), Resources::plus));
        return held;
    }

    private static SortedMap<Role, Resources> offeredByRole(Collection<MadeOffer> offers) {
        var offered = new TreeMap<Role, Resources>(Role.BY_TREE);
        offers.forEach(offer -> offered.merge(offer.role(), offer.resources(), Resources::plus));
        return offered;
    }

    private static Resources sum(Collection<MadeOffer> offers) {
        return Resources.sum(offers.stream().map(MadeOffer::resources).toList());
    }

    /** A custom executor and its agent. */
    record PlacedExecutor(AgentId agentId, RunningExecutor executor) {}

    static Stream<PlacedExecutor> executors(ClusterState state) {
        return state.agents().stream()
                .flatMap(agent ->
                        agent.executors().values().stream().map(executor -> new PlacedExecutor(agent.id(), executor)));
    }
}
