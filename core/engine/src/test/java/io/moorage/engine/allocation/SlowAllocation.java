package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.Quota;
import io.moorage.api.Resource;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.Sorters.Sorter;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.engine.change.LiveChange.AgentRemoved;
import io.moorage.engine.change.LiveChange.AskedAgain;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.FilterSet;
import io.moorage.engine.change.LiveChange.FiltersExpired;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.change.LiveChange.FrameworkDropped;
import io.moorage.engine.change.LiveChange.FrameworkRemoved;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersUnanswered;
import io.moorage.engine.change.LiveChange.RolesRevived;
import io.moorage.engine.change.LiveChange.RolesSuppressed;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * What a cycle is to decide, written down as it is said: every agent, every filter, every share counted anew for each offer. Nothing
 * is kept up but what no state tells: filters, and how often each was offered something.
 */
final class SlowAllocation {
    private final Map<AgentId, AgentInfo> infos = new HashMap<>();
    private final List<FilterSet> filters = new ArrayList<>();
    private final Set<Claimant> silent = new HashSet<>();
    private final Map<String, Long> offersMade = new HashMap<>();
    private final Set<Claimant> known = new HashSet<>();
    private final Map<Claimant, List<String>> nodes = new HashMap<>();
    private Resources total = Resources.NONE;
    private ClusterState state = ClusterState.EMPTY;
    private Map<Claimant, Resources> held = new HashMap<>();
    private Map<Place, Grant> plan = new LinkedHashMap<>();
    private Map<AgentId, Resources> left = new HashMap<>();
    private final SlowRules rules;
    private SlowQuotas quotas = new SlowQuotas(ClusterState.EMPTY);

    SlowAllocation(AllocationConfig config) {
        rules = new SlowRules(config);
    }

    void follow(Change change, ClusterState after) {
        switch (change) {
            case EpochStarted c -> {
                filters.clear();
                infos.clear();
                offersMade.clear();
                known.clear();
            }
            case OffersUnanswered c ->
                after.live()
                        .framework(c.frameworkId())
                        .filter(LiveFramework::connected)
                        .ifPresent(framework -> c.roles().stream()
                                .filter(role -> !framework.suppressed().contains(role))
                                .forEach(role -> silent.add(new Claimant(framework.id(), role))));
            case AskedAgain c -> hear(c.frameworkId(), c.roles());
            case RolesSuppressed c -> hear(c.frameworkId(), c.roles());
            case FilterSet c -> filters.add(c);
            case FiltersExpired c ->
                filters.removeIf(filter -> filter.frameworkId().equals(c.frameworkId())
                        && !filter.until().isAfter(c.at()));
            case RolesRevived c -> {
                filters.removeIf(filter -> filter.frameworkId().equals(c.frameworkId())
                        && c.roles().contains(filter.role()));
                hear(c.frameworkId(), c.roles());
            }
            case FrameworkConnected c -> {
                forgetFilters(c.frameworkId());
                hear(c.frameworkId());
            }
            case FrameworkUpdated c -> {
                filters.removeIf(filter -> filter.frameworkId().equals(c.frameworkId())
                        && !c.info().roles().contains(filter.role()));
                hear(c.frameworkId());
            }
            case FrameworkDropped c -> {
                forgetFilters(c.frameworkId());
                hear(c.frameworkId());
            }
            case AgentConnected c -> {
                var before = infos.put(c.agentId(), c.info());
                if (before != null
                        && !(before.attributes().equals(c.info().attributes())
                                && before.domain().equals(c.info().domain()))) {
                    filters.removeIf(filter -> filter.agentId().equals(c.agentId()));
                }
            }
            case AgentRemoved c -> {
                infos.remove(c.agentId());
                filters.removeIf(filter -> filter.agentId().equals(c.agentId()));
            }
            case FrameworkRemoved c -> {
                hear(c.frameworkId());
                forgetFilters(c.frameworkId());
                known.removeIf(claimant -> claimant.frameworkId().equals(c.frameworkId()));
                offersMade.keySet().removeIf(path -> known.stream().noneMatch(left -> isAbove(path, left)));
            }
            case OffersMade c ->
                c.columns()
                        .forEach(column -> nodesOf(column.claimant())
                                .forEach(path -> offersMade.merge(path, (long) column.size(), Long::sum)));
            default -> {}
        }
        for (var framework : after.live().frameworks().values()) {
            if (framework.connected()) {
                framework.info().roles().forEach(role -> known.add(new Claimant(framework.id(), role)));
            }
        }
        after.agents()
                .forEach(agent -> agent.tasks().values().stream()
                        .filter(task ->
                                after.live().framework(task.key().frameworkId()).isPresent())
                        .forEach(task -> known.add(new Claimant(task.key().frameworkId(), task.role()))));
    }

    private void hear(FrameworkId id) {
        silent.removeIf(claimant -> claimant.frameworkId().equals(id));
    }

    private void hear(FrameworkId id, Set<Role> roles) {
        roles.forEach(role -> silent.remove(new Claimant(id, role)));
    }

    /** What would be left to those that left offers unanswered. */
    List<Grant> leftToSilent(ClusterState state) {
        if (state.live().offers().all().stream()
                .anyMatch(offer -> silent.contains(new Claimant(offer.frameworkId(), offer.role())))) {
            return List.of();
        }
        var all = Set.copyOf(silent);
        silent.clear();
        var plan = plan(state);
        silent.addAll(all);
        return plan;
    }

    private void forgetFilters(FrameworkId id) {
        filters.removeIf(filter -> filter.frameworkId().equals(id));
    }

    /** @param slice of a claimant that wants slices each is an offer of its own */
    private record Place(AgentId agent, Claimant claimant, int slice) {}

    /** To whom what of which agent is offered. */
    record Grant(AgentId agent, Claimant claimant, Resources resources) {}

    List<Grant> plan(ClusterState state) {
        this.state = state;
        total = state.agents().stream()
                .filter(LiveAgent::connected)
                .map(agent -> agent.info().resources().scalars())
                .reduce(Resources.NONE, Resources::plus);
        held = held(state);
        plan = new LinkedHashMap<>();
        quotas = new SlowQuotas(state);
        var agents = state.agents().stream()
                .filter(LiveAgent::connected)
                .filter(agent ->
                        state.decided().agents().get(agent.id()).deactivatedAt().isEmpty())
                .sorted(Comparator.comparingDouble(SlowAllocation::rank).thenComparingInt(LiveAgent::slot))
                .toList();
        left = new HashMap<>();
        agents.forEach(agent -> left.put(agent.id(), free(state, agent)));
        agents.forEach(agent -> divide(agent.id(), true));
        agents.forEach(agent -> divide(agent.id(), false));
        return List.copyOf(plan.values());
    }

    /** Owned agents have 0, rented ones in use 1 to 2, and idle ones 3 to 4. */
    private static double rank(LiveAgent agent) {
        if (!agent.info().attributes().containsKey("moorage.machine")) {
            return 0;
        }
        var all = agent.info().resources().scalars();
        double fullest = 0;
        for (var name : all.byName().keySet()) {
            fullest = Math.max(fullest, (double) agent.used().scalars().thousandths(name) / all.thousandths(name));
        }
        boolean inUse = agent.tasks().values().stream()
                .anyMatch(task ->
                        !task.latest().terminal() && !task.info().labels().containsKey("moorage.drain.last"));
        return (inUse ? 2 : 4) - fullest;
    }

    private void divide(AgentId agent, boolean owedOnly) {
        for (var next = next(agent, owedOnly); next.isPresent(); next = next(agent, owedOnly)) {
            var grant = next.get();
            plan.merge(
                    new Place(
                            agent,
                            grant.claimant(),
                            terms(grant.claimant()).slice().isPresent() ? plan.size() : -1),
                    grant,
                    (one, more) ->
                            new Grant(agent, one.claimant(), one.resources().plus(more.resources())));
            held.merge(grant.claimant(), grant.resources().exclusive().scalars(), Resources::plus);
            quotas.take(grant.claimant().role(), grant.resources());
            left.computeIfPresent(agent, (id, rest) -> without(rest, grant.resources()));
        }
    }

    private Optional<Grant> next(AgentId agent, boolean owedOnly) {
        var agentFilters = filters.stream()
                .filter(filter -> filter.agentId().equals(agent))
                .toList();
        var shares = new HashMap<String, Double>();
        return state.live().frameworks().values().stream()
                .filter(LiveFramework::connected)
                .flatMap(framework -> framework.info().roles().stream()
                        .filter(role -> !framework.suppressed().contains(role))
                        .map(role -> new Claimant(framework.id(), role)))
                .filter(claimant -> !silent.contains(claimant))
                .flatMap(claimant -> quotas
                        .cut(claimant.role(), ownOf(left.getOrDefault(agent, Resources.NONE), claimant), owedOnly)
                        .flatMap(part -> slice(claimant, part, owedOnly))
                        .map(part -> new Grant(agent, claimant, part))
                        .stream())
                .filter(this::worthwhile)
                .filter(grant -> agentFilters.stream().noneMatch(filter -> refuses(filter, grant)))
                .filter(this::keepsRules)
                .filter(grant -> mayHoldMore(grant.claimant()))
                .min((one, other) -> compare(one.claimant(), other.claimant(), shares));
    }

    /**
     * Who may accept it as well: all others that share as its holder does, could have had just this before the cycle and are under the same
     * quotas; each in the holder's role if it can, else in the first of its own.
     */
    List<Claimant> sharers(ClusterState before, Grant grant) {
        state = before;
        plan = new LinkedHashMap<>();
        if (!terms(grant.claimant()).optimistic()) {
            return List.of();
        }
        return before.live().frameworks().values().stream()
                .filter(framework -> framework.connected()
                        && !framework.id().equals(grant.claimant().frameworkId()))
                .flatMap(framework -> sharer(framework, grant).stream())
                .toList();
    }

    private Optional<Claimant> sharer(LiveFramework framework, Grant grant) {
        var own = grant.claimant().role();
        var may = framework.info().roles().stream()
                .filter(role -> !framework.suppressed().contains(role) && sameQuotas(role, own))
                .map(role -> new Claimant(framework.id(), role))
                .filter(other -> !silent.contains(other))
                .filter(other -> terms(other).optimistic() && mayHoldMore(other))
                .map(other -> new Grant(grant.agent(), other, grant.resources()))
                .filter(same -> ownOf(same.resources(), same.claimant()).equals(same.resources()))
                .filter(this::worthwhile)
                .filter(same -> filters.stream().noneMatch(filter -> refuses(filter, same)))
                .filter(this::keepsRules)
                .map(Grant::claimant)
                .toList();
        return may.stream()
                .filter(other -> other.role().equals(own))
                .findFirst()
                .or(() -> may.stream().min(Comparator.comparing(Claimant::role, Role.BY_TREE)));
    }

    private boolean sameQuotas(Role one, Role other) {
        return state.decided().roles().values().stream()
                .filter(role -> !role.quota().equals(Quota.NONE))
                .allMatch(role -> one.within(role.role()) == other.within(role.role()));
    }

    private OfferTerms terms(Claimant claimant) {
        var info = state.live().framework(claimant.frameworkId()).orElseThrow().info();
        return info.offerTerms().getOrDefault(claimant.role(), OfferTerms.NONE);
    }

    private Optional<Resources> slice(Claimant claimant, Resources part, boolean owedOnly) {
        var slice = terms(claimant).slice();
        if (slice.isEmpty()) {
            return Optional.of(part);
        }
        var wanted = Resources.NONE;
        for (var entry : slice.get().size().entrySet()) {
            if (!entry.getKey().equals(Resources.PORTS)) {
                wanted = wanted.with(entry.getKey(), entry.getValue());
                continue;
            }
            var ports = LongStream.rangeClosed(31_000, 31_099) // all that any agent of these plays has
                    .filter(port -> part.flattened().ports().ranges().stream()
                            .anyMatch(range -> range.begin() <= port && port <= range.end()))
                    .limit(entry.getValue().thousandths() / 1000)
                    .mapToObj(port -> new Value.Ranges.Range(port, port))
                    .toList();
            if (ports.size() * 1000L < entry.getValue().thousandths()) {
                return Optional.empty();
            }
            wanted = wanted.with(Resources.PORTS, new Value.Ranges(ports));
        }
        return part.find(wanted)
                .map(found -> found.plus(part.persistentVolumes()))
                .filter(found -> !owedOnly || quotas.owesSomeOf(claimant.role(), found));
    }

    private boolean mayHoldMore(Claimant claimant) {
        var framework = claimant.frameworkId();
        long own = plan.values().stream()
                        .filter(grant -> grant.claimant().equals(claimant))
                        .count()
                + state.live().offers().of(framework).stream()
                        .filter(offer -> offer.role().equals(claimant.role()))
                        .count();
        long all = plan.keySet().stream()
                        .filter(place -> place.claimant().frameworkId().equals(framework))
                        .count()
                + state.live().offers().of(framework).size();
        int count = terms(claimant).slice().map(OfferSlice::count).orElse(Integer.MAX_VALUE);
        return own < count && all < rules.config().offersMax();
    }

    private boolean keepsRules(Grant grant) {
        var framework = state.live().framework(grant.claimant().frameworkId()).orElseThrow();
        var agent = state.agent(grant.agent()).orElseThrow();
        return rules.mayBeOffered(framework.info(), grant.claimant().role(), agent.info());
    }

    /**
     * What is reserved to nobody, or at last to the role or one that is above it; what is revocable or shared if the framework says that
     * it knows it.
     */
    private Resources ownOf(Resources left, Claimant claimant) {
        var role = claimant.role().value();
        var able = state.live()
                .framework(claimant.frameworkId())
                .orElseThrow()
                .info()
                .capabilities();
        return left.filter(kind -> (kind.reservations().isEmpty()
                        || role.equals(kind.reservations().getLast().role().value())
                        || role.startsWith(kind.reservations().getLast().role().value() + "/"))
                && (able.contains(FrameworkCapability.REVOCABLE_RESOURCES) || !kind.revocable())
                && (able.contains(FrameworkCapability.SHARED_RESOURCES) || !kind.shared())
                && (able.contains(FrameworkCapability.RESERVATION_REFINEMENT)
                        || kind.reservations().size() <= 1));
    }

    /** What is shared stays as long as there is something beside it. */
    private static Resources without(Resources some, Resources taken) {
        var left = some.exclusive().minusUpTo(taken.exclusive());
        return left.isEmpty() ? Resources.NONE : left.plus(some.shared());
    }

    private boolean worthwhile(Grant grant) {
        var scalars = grant.resources().exclusive().scalars();
        var minimum = terms(grant.claimant())
                .minAllocatable()
                .orElse(rules.config().minAllocatable())
                .anyOf();
        boolean isWorth = minimum.isEmpty() && !scalars.isEmpty();
        for (var set : minimum) {
            boolean all = true;
            for (var entry : set.entrySet()) {
                all &= scalars.thousandths(entry.getKey()) >= entry.getValue().thousandths();
            }
            isWorth |= all;
        }
        return isWorth;
    }

    private static boolean refuses(FilterSet filter, Grant grant) {
        return filter.frameworkId().equals(grant.claimant().frameworkId())
                && filter.role().equals(grant.claimant().role())
                && filter.agentId().equals(grant.agent())
                && filter.refused().contains(grant.resources());
    }

    /** From the top: at the first node where their ways part the smaller share decides, then fewer offers, then the name. */
    private int compare(Claimant one, Claimant other, Map<String, Double> shares) {
        var first = nodesOf(one);
        var second = nodesOf(other);
        for (int depth = 0; ; depth++) {
            var a = first.get(depth);
            var b = second.get(depth);
            if (!a.equals(b)) {
                boolean isFramework = depth == first.size() - 1 && depth == second.size() - 1;
                var sorters = rules.config().sorters();
                if ((isFramework ? sorters.frameworks() : sorters.roles()) == Sorter.RANDOM) {
                    return Comparator.comparingDouble(this::ticket)
                            .thenComparing(path -> path)
                            .compare(a, b);
                }
                return Comparator.comparingDouble((String path) -> shares.computeIfAbsent(path, this::share))
                        .thenComparingLong(this::offers)
                        .thenComparing(path -> path)
                        .compare(a, b);
            }
        }
    }

    /** The time of its next turn: the waits for all that it had in this plan, and for the next. */
    private double ticket(String path) {
        long seed = Tickets.seed(
                rules.config().sorters().seed(), state.live().offers().nextNumber());
        double ticket = 0;
        for (long turn = 0; turn <= granted(path); turn++) {
            ticket += Tickets.wait(seed, path, turn) / weight(path);
        }
        return ticket;
    }

    private long granted(String path) {
        return plan.values().stream()
                .filter(grant -> isAbove(path, grant.claimant()))
                .count();
    }

    private long offers(String path) {
        return offersMade.getOrDefault(path, 0L) + granted(path);
    }

    private double share(String path) {
        var own = held.entrySet().stream()
                .filter(entry -> isAbove(path, entry.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Resources.NONE, Resources::plus);
        long disk = sharedDisk(path);
        return total.byName().keySet().stream()
                        .filter(name -> total.thousandths(name) > 0)
                        .filter(name -> !rules.config().fairShareExcluded().contains(name))
                        .mapToDouble(name -> (double) (own.thousandths(name) + (name.equals(Resources.DISK) ? disk : 0))
                                / total.thousandths(name))
                        .max()
                        .orElse(0)
                / weight(path);
    }

    /** Of the shared volumes that some there have in tasks or offers, each once. */
    private long sharedDisk(String path) {
        record Volume(AgentId agent, Resource what) {}
        var volumes = new HashSet<Volume>();
        for (var agent : state.agents()) {
            agent.tasks().values().stream()
                    .filter(task -> !task.latest().terminal())
                    .filter(task ->
                            state.live().framework(task.key().frameworkId()).isPresent())
                    .filter(task -> isAbove(path, new Claimant(task.key().frameworkId(), task.role())))
                    .flatMap(task -> task.info().resources().shared().special().stream())
                    .forEach(volume -> volumes.add(new Volume(agent.id(), volume)));
        }
        state.live().offers().all().stream()
                .filter(offer -> isAbove(path, new Claimant(offer.frameworkId(), offer.role())))
                .forEach(offer -> offer.resources()
                        .shared()
                        .special()
                        .forEach(volume -> volumes.add(new Volume(offer.agentId(), volume))));
        return volumes.stream()
                .mapToLong(volume -> ((Scalar) volume.what().value()).thousandths())
                .sum();
    }

    private double weight(String path) {
        return state.decided().roles().values().stream()
                .filter(role -> role.role().value().equals(path))
                .mapToDouble(DecidedRole::weight)
                .findFirst()
                .orElse(1);
    }

    /** {@code a}, {@code a/b}, {@code a/b/.}, {@code a/b/./framework}. */
    private List<String> nodesOf(Claimant claimant) {
        return nodes.computeIfAbsent(claimant, SlowAllocation::path);
    }

    private static List<String> path(Claimant claimant) {
        var nodes = new ArrayList<String>();
        var path = "";
        for (var part :
                (claimant.role().value() + "/./" + claimant.frameworkId().value()).split("/")) {
            path = path.isEmpty() ? part : path + "/" + part;
            nodes.add(path);
        }
        return nodes;
    }

    private boolean isAbove(String path, Claimant claimant) {
        return nodesOf(claimant).contains(path);
    }

    private static Map<Claimant, Resources> held(ClusterState state) {
        var held = new HashMap<Claimant, Resources>();
        for (var agent : state.agents()) {
            for (var task : agent.tasks().values()) {
                if (!task.latest().terminal()
                        && state.live().framework(task.key().frameworkId()).isPresent()) {
                    held.merge(
                            new Claimant(task.key().frameworkId(), task.role()),
                            task.info().resources().exclusive().scalars(),
                            Resources::plus);
                }
            }
        }
        for (var offer : state.live().offers().all()) {
            held.merge(
                    new Claimant(offer.frameworkId(), offer.role()),
                    offer.resources().exclusive().scalars(),
                    Resources::plus);
        }
        return held;
    }

    private static Resources free(ClusterState state, LiveAgent agent) {
        var free = without(agent.unused(), Resources.NONE);
        for (var offer : state.live().offers().all()) {
            if (offer.agentId().equals(agent.id())) {
                free = without(free, offer.resources());
            }
        }
        return free;
    }
}
