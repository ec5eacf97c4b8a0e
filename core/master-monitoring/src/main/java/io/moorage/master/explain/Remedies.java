package io.moorage.master.explain;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.machine.SupplyNote;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.explain.Amounts;
import io.moorage.engine.explain.Plural;
import io.moorage.engine.machines.RentedAgents;
import io.moorage.engine.preemption.RolePriorities;
import io.moorage.engine.sharing.AgentNeeds;
import io.moorage.engine.sharing.AgentSuitability;
import io.moorage.engine.sharing.FairShares;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.sharing.status.Remedy;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.Sight;
import io.moorage.master.taskindex.AgentTasks;
import io.moorage.protocol.api.SharingApi.WaitingDemand;
import io.moorage.workload.kind.ListEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains what the master does for reported demand, or why it does nothing. The messages name only what the viewer may
 * see. One instance serves one request.
 */
public final class Remedies {
    private static final int AGENTS_NAMED_MAX = 3;

    private final ClusterState state;
    private final SharingStatus status;
    private final EngineConfig config;
    private final Sight sight;
    private final Instant now;
    private final Obstacles obstacles;
    private final RevocableRemedies revocable;
    private @Nullable AgentNames names;
    private @Nullable FairShares shares;
    private @Nullable QuotaCauses quotas;

    /** A demand with the framework that reported it. */
    public record Reported(FrameworkId frameworkId, Demand demand) {
        public static final Comparator<Reported> OLDEST_FIRST = Comparator.<Reported, Instant>comparing(
                        one -> one.demand().since())
                .thenComparing(one -> one.demand().id());

        DemandKey key() {
            return new DemandKey(frameworkId, demand.id());
        }

        /** Returns the scalars of all its tasks. */
        public SortedMap<String, Double> total() {
            var total = new TreeMap<String, Double>();
            for (var shape : demand.shapes()) {
                var task = shape.resources().flattened().scalars();
                task.byName()
                        .keySet()
                        .forEach(name ->
                                total.merge(name, (double) task.thousandths(name) * shape.count(), Double::sum));
            }
            total.replaceAll((name, thousandths) -> thousandths / 1000);
            return total;
        }
    }

    /** {@code state} is unfiltered. */
    public Remedies(ClusterState state, SharingStatus status, EngineConfig config, Sight sight, Instant now) {
        this.state = state;
        this.status = status;
        this.config = config;
        this.sight = sight;
        this.now = now;
        obstacles = new Obstacles(state, status.holds(), sight);
        revocable = new RevocableRemedies(
                obstacles,
                () -> FairShares.ofRevocable(state, config.allocation(), status.demands(), now),
                config,
                sight);
    }

    /** Returns the demands that the viewer may see. */
    public Stream<Reported> demands() {
        return status.demands().keySet().stream().flatMap(this::demands);
    }

    public Stream<Reported> demands(FrameworkId frameworkId) {
        return Stream.ofNullable(status.demands().get(frameworkId))
                .flatMap(demands -> demands.values().stream())
                .filter(demand -> obstacles.visible(frameworkId, demand.role()))
                .map(demand -> new Reported(frameworkId, demand));
    }

    /** Returns a test of whether an agent would suit one of the work's tasks if it were in service. */
    Predicate<AgentInfo> suitableAgents(Reported work) {
        var suitability = AgentSuitability.of(state, config);
        var needs = work.demand().shapes().stream()
                .map(shape -> new AgentNeeds(work.demand().role(), shape.agents()))
                .toList();
        var framework = state.live().framework(work.frameworkId());
        return agent -> framework.stream()
                .anyMatch(known -> needs.stream().anyMatch(one -> suitability.suitsIfListed(known.info(), one, agent)));
    }

    boolean reports(FrameworkId frameworkId) {
        return status.demands().containsKey(frameworkId);
    }

    /** Returns the holds that the viewer may see. */
    public Stream<Hold> holds() {
        return status.holds().stream().filter(hold -> obstacles.visible(hold.frameworkId(), hold.role()));
    }

    /** Returns the shares of all roles, including hidden ones. */
    public FairShares shares() {
        if (shares == null) {
            shares = FairShares.of(state, config.allocation(), status.demands(), now, AgentTasks::uses);
        }
        return shares;
    }

    /** Returns the shares of revocable resources of all roles, including hidden ones. */
    public FairShares revocableShares() {
        return revocable.shares();
    }

    /** Returns the name of the remedy in the API and in metrics. */
    public String label(Reported work) {
        return remedy(work)
                .map(remedy -> remedy.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .orElse("none");
    }

    public WaitingDemand describe(Reported work) {
        var demand = work.demand();
        var cause = explainWithSupply(work);
        return new WaitingDemand(
                work.frameworkId().value(),
                obstacles.frameworkName(work.frameworkId()),
                demand.id(),
                demand.role().value(),
                demand.count(),
                demand.together(),
                work.total(),
                demand.since(),
                label(work),
                remedy(work).flatMap(Remedy::expectedStart),
                cause.message(),
                cause.fix());
    }

    /** Returns the cause of a wait that other work is responsible for, once it has lasted long enough to mention. */
    Optional<Cause> cause(Reported work) {
        var demand = work.demand();
        if (status.preemptionsDue().containsKey(work.key())) {
            return Optional.of(explain(work));
        }
        if (!ListEntry.overdue(demand.since(), now)) {
            return Optional.empty();
        }
        boolean otherWork = remedy(work)
                .map(remedy -> switch (remedy.kind()) {
                    case HOLDING, RELEASING, PREEMPTING, BLOCKED, AT_FAIR_SHARE, AWAITING_TURN -> true;
                    case FITS, TOO_LARGE, OVER_QUOTA -> false;
                })
                .orElseGet(() -> demand.revocable()
                        ? obstacles.anyRevocableTask(demand)
                        : !inTheWay(work).isEmpty());
        return otherWork ? Optional.of(explain(work)) : Optional.empty();
    }

    /** Returns whether a machine is starting for the work, or why none will, if a node pool has reported that. */
    Optional<SupplyNote> supply(Reported work) {
        if (work.demand().revocable() && RentedAgents.anyPool(state)) {
            return Optional.of(new SupplyNote(
                    work.frameworkId(), work.demand().id(), false, "Node pools rent no machine for revocable work."));
        }
        return Optional.ofNullable(status.supply().get(work.key()));
    }

    private Cause explainWithSupply(Reported work) {
        var note = supply(work);
        // With a note, only some of the tasks fit. A starting machine makes the advice to add capacity obsolete.
        if (note.isPresent()
                && (note.get().starting()
                        || remedy(work)
                                .filter(remedy -> remedy.kind() == Remedy.Kind.FITS)
                                .isPresent())) {
            return cause(note.get().message(), "");
        }
        var own = explain(work);
        return note.map(known -> cause(own.message() + " " + known.message(), own.fix()))
                .orElse(own);
    }

    private Optional<Remedy> remedy(Reported work) {
        var planned = Optional.ofNullable(status.remedies().get(work.key()));
        return work.demand().revocable() ? revocable.remedy(work.demand(), planned, now) : planned;
    }

    private Cause explain(Reported work) {
        var current = explainRemedy(work);
        var next = status.preemptionsDue().get(work.key());
        if (next == null) {
            return current;
        }
        var tasks = Plural.of(next.tasks(), "task");
        boolean oneOfSeveral = !work.demand().together() && work.demand().count() > 1;
        return cause(
                current.message() + " "
                        + (next.forMachine()
                                        ? "A node pool may rent a machine for it. Otherwise %s will be preempted, at %s or later."
                                        : "If it still waits, %s will be preempted for it at %s.")
                                .formatted(tasks, seconds(next.at()))
                        + (oneOfSeveral ? " More may follow for its other tasks." : ""),
                "");
    }

    private Cause explainRemedy(Reported work) {
        var demand = work.demand();
        var remedy = remedy(work);
        if (remedy.isPresent() && demand.revocable()) {
            return revocable.explain(demand, remedy.get().kind(), this::agent);
        }
        if (remedy.isEmpty() || (remedy.get().kind() == Remedy.Kind.BLOCKED && fitsForeignHold(work))) {
            return undecided(work);
        }
        var cause = switch (remedy.get().kind()) {
            case FITS -> cause("Free resources suffice, so the master is offering them.", "");
            case HOLDING -> cause(held(work) + start(remedy.get()), "");
            case RELEASING ->
                cause("Elastic tasks were asked to make room, or are already stopping. " + held(work), "");
            case PREEMPTING -> cause("Tasks are being preempted to make room. " + held(work), "");
            case TOO_LARGE ->
                cause(
                        demand.together()
                                ? "The suitable agents could not run these tasks together even if they were empty."
                                : "No suitable agent could run a task even if it were empty.",
                        "Request less, relax the constraints, or add agents. 'moor explain' shows whether a rule for GPUs or regions excludes agents.");
            case OVER_QUOTA -> overQuota(work);
            case BLOCKED ->
                cause(
                        inTheWay(work) + "Nothing that would make room is expected to end or may be stopped now.",
                        fix(demand));
            case AWAITING_TURN ->
                cause(
                        inTheWay(work)
                                + "The job is too large for its fair share, so elastic tasks will be asked to make room within two minutes.",
                        "");
            case AT_FAIR_SHARE ->
                cause(
                        "Role '%s' has its fair share, %s of the cluster, and work of other roles is waiting too. %s"
                                .formatted(
                                        demand.role().value(), percent(shares().fair(demand.role())), inTheWay(work)),
                        "Raise its weight with 'moor weight set', or add capacity.");
        };
        return remedy.get().kind() == Remedy.Kind.BLOCKED && exceedsShare(work) ? aboveShare(demand, cause) : cause;
    }

    private Cause overQuota(Reported work) {
        if (quotas == null) {
            quotas = new QuotaCauses(state, sight);
        }
        return quotas.find(WaitingTasks.of(work), "")
                .map(found -> cause(found.message(), found.fix()))
                .orElseGet(() -> cause(
                        "A quota limit, or another role's guarantee, leaves too little for role '%s'."
                                .formatted(work.demand().role().value()),
                        "See 'moor quota list'."));
    }

    /** Only a job gets a turn above its share, because only a job returns the resources. */
    private boolean exceedsShare(Reported work) {
        var demand = work.demand();
        boolean finite = demand.timeLimit().isPresent()
                || state.live()
                        .framework(work.frameworkId())
                        .filter(framework -> Boolean.parseBoolean(
                                framework.info().profile().labels().get(SharingLabels.FINITE)))
                        .isPresent();
        return !finite
                && obstacles.tasks(demand).stream()
                        .anyMatch(task -> !task.role().equals(demand.role()))
                && shares().exceededBy(demand.role(), demand.shapes().getFirst().resources());
    }

    private Cause aboveShare(Demand demand, Cause blocked) {
        var role = demand.role().value();
        return cause(
                blocked.message()
                        + " The next task would put role '%s' above its fair share, %s of the cluster, so engines need not shrink for it."
                                .formatted(role, percent(shares().fair(demand.role()))),
                sight.flags()
                        ? "Make the task smaller, or raise the role's weight with 'moor weight set'. " + blocked.fix()
                        : "Make the task smaller, or ask an operator for a higher weight.");
    }

    private Cause undecided(Reported work) {
        var demand = work.demand();
        if (demand.since().isAfter(now)) {
            return cause("The tasks are delayed until %s.".formatted(seconds(demand.since())), "");
        }
        if (demand.revocable()) {
            return cause(
                    "The tasks wait for idle resources. No regular task is stopped for revocable work. "
                            + RevocableRemedies.OVERTAKEN,
                    RevocableRemedies.USE_REGULAR);
        }
        var inTheWay = inTheWay(work);
        var gapEnd = foreignHold(work)
                .filter(hold -> obstacles.visible(hold.frameworkId(), hold.role()))
                .map(hold -> status.remedies().get(new DemandKey(hold.frameworkId(), hold.workload())))
                .flatMap(Remedy::expectedStart);
        return cause(
                inTheWay.isEmpty() ? "The tasks wait for an offer." : inTheWay,
                gapEnd.map(at -> "A job whose 'timeout' ends before %s may use held resources.".formatted(seconds(at)))
                        .orElse(""));
    }

    private String held(Reported work) {
        var own = status.holds().stream()
                .filter(hold -> Obstacles.isFor(hold, work.key(), work.demand()))
                .toList();
        if (own.isEmpty()) {
            return "";
        }
        var awaited = obstacles.awaited(own);
        var agents = own.stream().map(Hold::agentId).distinct().toList();
        return "The master is holding %s for this work on %s%s%s. "
                .formatted(
                        Amounts.text(Resources.sum(own.stream()
                                .map(hold -> hold.resources().flattened().scalars())
                                .toList())),
                        agents.stream().limit(AGENTS_NAMED_MAX).map(this::agent).collect(Collectors.joining(", ")),
                        agents.size() > AGENTS_NAMED_MAX
                                ? " and %d more".formatted(agents.size() - AGENTS_NAMED_MAX)
                                : "",
                        awaited.isEmpty() ? "" : ", and waits for the end of " + obstacles.name(awaited));
    }

    private static String start(Remedy remedy) {
        return remedy.expectedStart()
                .map(at -> "The work is expected to start by %s.".formatted(seconds(at)))
                .orElse("The start is unknown, because a task in the way has no time limit.");
    }

    private Optional<Hold> foreignHold(Reported work) {
        return obstacles
                .closest(work.demand())
                .flatMap(agent -> obstacles.foreignHold(work.key(), work.demand(), agent));
    }

    /** The planner cannot hold the same resources twice, so it calls such work blocked although tasks in its way will end. */
    private boolean fitsForeignHold(Reported work) {
        var demand = work.demand();
        var task = demand.shapes().getFirst().resources().flattened().scalars();
        return !demand.together()
                && foreignHold(work)
                        .filter(hold -> !hold.replacement())
                        .filter(hold ->
                                Amounts.lack(task, hold.resources().flattened()).isEmpty())
                        .isPresent();
    }

    /** Returns a sentence each on the hold and the tasks that keep the work off the closest agent. */
    private String inTheWay(Reported work) {
        var tasks = obstacles.tasks(work.demand());
        return foreignHold(work)
                        .map(hold -> "Resources of %s are held for %s. "
                                .formatted(agent(hold.agentId()), obstacles.name(hold)))
                        .orElse("")
                + (tasks.isEmpty()
                        ? ""
                        : "The resources of %s are in use by %s. "
                                .formatted(agent(tasks.getFirst().agentId()), obstacles.name(tasks)))
                + pins(tasks);
    }

    private String pins(List<LiveTask> tasks) {
        var pinned = tasks.stream()
                .filter(task -> status.pinned().contains(task.key())
                        && obstacles.visible(task.key().frameworkId(), task.role()))
                .map(task -> "'" + task.info().name() + "'")
                .sorted()
                .toList();
        return pinned.isEmpty()
                ? ""
                : "Pinned by work that a hand-over would break: %s%s. "
                        .formatted(
                                pinned.getFirst(),
                                pinned.size() == 1 ? "" : " and %d more".formatted(pinned.size() - 1));
    }

    /** Names the setting that would let the master take resources back from the tasks in the way. */
    private String fix(Demand demand) {
        var tasks = obstacles.tasks(demand);
        var others = tasks.stream()
                .filter(task -> !task.role().equals(demand.role()))
                .toList();
        if (others.isEmpty()) {
            return "Add capacity, or scale other work down.";
        }
        if (!sight.flags() || !others.stream().allMatch(task -> sight.role(task.role()))) {
            return "Ask an operator for more capacity, a guarantee or preemption.";
        }
        var above = others.stream()
                .filter(task -> shares().used(task.role()) > shares().fair(task.role()) + 1e-6)
                .sorted(Comparator.comparing(LiveTask::role, Role.BY_TREE))
                .toList();
        if (above.isEmpty()) {
            return "Their roles are within their fair shares. Raise the weight of role '%s', or add capacity."
                    .formatted(demand.role().value());
        }
        var priorities = new RolePriorities(state.decided().roles());
        var steps = new ArrayList<String>();
        if (config.fairShareAfter().isEmpty()) {
            steps.add("start the master with --fair-share-after");
        }
        int own = priorities.of(demand.role()).value();
        if (above.stream()
                .noneMatch(task -> priorities.preemptible(task.role(), task.info())
                        && priorities.of(task.role()).value() <= own)) {
            var role = above.getFirst().role();
            steps.add("run 'moor priority set %s %d --preemptible'"
                    .formatted(role.value(), Math.min(own, priorities.of(role).value())));
        }
        if (!steps.isEmpty()) {
            return "To take back resources above a fair share, %s.".formatted(String.join(" and ", steps));
        }
        return "The master preempts tasks after a wait of %d s, if that makes room and leaves the shares fairer."
                .formatted(config.fairShareAfter().orElseThrow().toSeconds());
    }

    private String agent(AgentId id) {
        if (names == null) {
            names = new AgentNames(state);
        }
        return "agent " + state.decided().agent(id).map(names::label).orElse("'" + id.value() + "'");
    }

    private static Cause cause(String message, String fix) {
        return new Cause(Cause.Type.SHARING, message.strip(), fix);
    }

    private static String percent(double share) {
        return Math.round(share * 100) + "%";
    }

    private static Instant seconds(Instant at) {
        return at.plusMillis(999).truncatedTo(ChronoUnit.SECONDS);
    }
}
