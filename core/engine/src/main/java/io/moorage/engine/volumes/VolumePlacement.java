package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.RentedMachine;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.sharing.AgentNeeds;
import io.moorage.engine.sharing.AgentSuitability;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses agents for volumes that move or recover. */
public final class VolumePlacement {
    private static final int CAUSES_MAX = 3;

    private final ClusterState state;
    private final AgentSuitability suitability;
    private final List<NamedVolume> group;
    private final Role role;
    private final Optional<String> homeRegion;
    private final Map<NamedVolume.User, AgentNeeds> compiled = new HashMap<>();
    private final Map<NamedVolume.User, Predicate<AgentInfo>> constraints = new HashMap<>();
    private final Map<NamedVolume.User, List<AgentId>> siblings = new HashMap<>();
    private final Map<NamedVolume.User, SiblingRules> siblingRules = new HashMap<>();

    /**
     * Where volumes that are mounted together would go.
     *
     * @param obstacle why there is no target, or empty
     */
    public record Step(List<NamedVolume> volumes, Optional<AgentId> target, String obstacle) {}

    VolumePlacement(ClusterState state, EngineConfig config, List<NamedVolume> group) {
        this.state = state;
        this.group = group;
        suitability = AgentSuitability.of(state, config);
        role = group.getFirst().role();
        homeRegion = config.allocation().domain().map(FaultDomain::region);
    }

    /** Returns the moves that a drain of the agent would make now. */
    public static List<Step> plan(ClusterState state, EngineConfig config, AgentId agentId) {
        var steps = new ArrayList<Step>();
        var seen = new HashSet<String>();
        var planned = state;
        for (var volume : state.decided().volumes().on(agentId)) {
            if (!volume.heldBy(agentId) || volume.lost() || seen.contains(volume.id())) {
                continue;
            }
            var group = VolumeMoves.group(state, volume);
            var step = volume.move().isPresent()
                    ? new Step(group, volume.move().map(NamedVolume.Move::target), "")
                    : new VolumePlacement(planned, config, group).choose(agent -> true);
            steps.add(step);
            var move = step.target().map(target -> new NamedVolume.Move("", target, Instant.EPOCH, false));
            for (var member : group) {
                seen.add(member.id());
                planned = ClusterAppliers.apply(
                        planned,
                        new DurableChange.VolumeSet(member.edit().move(move).build()));
            }
        }
        return steps;
    }

    /** Chooses an agent other than the holder. Workloads that are not running count as preferences only. */
    Step choose(Predicate<LiveAgent> allowed) {
        var causes = new ArrayList<String>();
        var suitable = new ArrayList<LiveAgent>();
        for (var agent : state.offerableAgents()) {
            if (!group.getFirst().heldBy(agent.id()) && allowed.test(agent)) {
                problem(agent).or(() -> risk(agent.info())).ifPresentOrElse(causes::add, () -> suitable.add(agent));
            }
        }
        var best = suitable.stream()
                .min(Comparator.comparingLong((LiveAgent agent) -> users().filter(user -> !suits(user, agent)
                                        || !AgentSuitability.fitsEmpty(agent.info(), role, ofAgent(user)))
                                .count())
                        .thenComparing(agent -> state.decided()
                                .maintenance()
                                .windowOf(agent.info())
                                .isPresent())
                        .thenComparing(agent -> agent.info().attributes().containsKey(MachineAttributes.INTERRUPTIBLE))
                        .thenComparing(agent -> RentedMachine.of(agent.info()).isPresent())
                        .thenComparingLong(agent -> users().flatMap(this::siblings)
                                .filter(agent.id()::equals)
                                .count())
                        .thenComparingInt(agent ->
                                state.decided().volumes().on(agent.id()).size())
                        .thenComparingInt(LiveAgent::slot));
        var obstacle = causes.isEmpty()
                ? "no other agent is available"
                : causes.stream().sorted().limit(CAUSES_MAX).collect(Collectors.joining("; "));
        return new Step(group, best.map(LiveAgent::id), best.isPresent() ? "" : obstacle);
    }

    /** Returns the volumes and their running workloads as one task, if one of the machines suits them. */
    Optional<Shape> onNewMachine(List<MachineTemplate> templates) {
        var running = users().filter(NamedVolume.User::running).toList();
        long diskMib = group.stream()
                .mapToLong(volume -> OwnVolumes.diskMib(volume.name(), volume.sizeMib(), volume.settings(), false))
                .sum();
        var need = needs(users()).plus(Resources.of(0, 0, (double) diskMib));
        var types = templates.stream()
                .map(MachineTemplate::agent)
                .filter(machine -> machine.attributes().containsKey(MachineAttributes.POOL)
                        && AgentSuitability.fitsEmpty(machine, role, need)
                        && risk(machine).isEmpty()
                        && running.stream().allMatch(user -> permits(user, machine) && suitsSiblings(user, machine)))
                .map(VolumePlacement::sameType)
                .distinct()
                .limit(OfferConstraints.CONSTRAINTS_MAX / 2)
                .toList();
        var taken = running.stream()
                .filter(user -> !user.placement().distinct().isEmpty())
                .flatMap(this::siblings);
        var choice = new AgentChoice(
                new OfferConstraints(types),
                List.of(),
                Stream.concat(group.getFirst().holder().stream(), taken)
                        .distinct()
                        .toList(),
                1,
                running.stream().map(NamedVolume.User::runtime).distinct().toList());
        return types.isEmpty() ? Optional.empty() : Optional.of(new Shape(need, 1, choice));
    }

    private static OfferConstraints.Group sameType(AgentInfo machine) {
        return new OfferConstraints.Group(Stream.of(MachineAttributes.POOL, MachineAttributes.TYPE)
                .filter(name -> machine.attributes().containsKey(name))
                .map(name -> new OfferConstraints.Constraint(
                        new OfferConstraints.Attribute(name),
                        new OfferConstraints.TextEquals(
                                String.valueOf(machine.attributes().get(name)))))
                .toList());
    }

    /** Returns why only a person may choose this agent. */
    private Optional<String> risk(AgentInfo agent) {
        if (agent.attributes().containsKey(MachineAttributes.INTERRUPTIBLE)
                && !allUsers(user -> permits(user, agent))) {
            return Optional.of("agent '%s' is interruptible".formatted(agent.hostname()));
        }
        var region = agent.domain().map(FaultDomain::region);
        var current = group.getFirst()
                .holder()
                .flatMap(state::agent)
                .flatMap(holder -> holder.info().domain())
                .map(FaultDomain::region);
        return region.isEmpty()
                        || homeRegion.isEmpty()
                        || region.equals(homeRegion)
                        || region.equals(current)
                        || allUsers(user -> choosesRegion(user) && permits(user, agent))
                ? Optional.empty()
                : Optional.of("agent '%s' is in a remote region".formatted(agent.hostname()));
    }

    private boolean allUsers(Predicate<NamedVolume.User> test) {
        return users().findAny().isPresent() && users().allMatch(test);
    }

    private boolean permits(NamedVolume.User user, AgentInfo agent) {
        return constraints
                .computeIfAbsent(
                        user, any -> OfferRules.matcher(user.placement().constraints()))
                .test(agent);
    }

    /** Schedulers keep other workloads in the masters' region. */
    private static boolean choosesRegion(NamedVolume.User user) {
        return SiblingRules.attributes(user.placement()).anyMatch(List.of("@region", "@zone")::contains)
                || user.placement().constraints().groups().stream()
                        .flatMap(all -> all.constraints().stream())
                        .map(OfferConstraints.Constraint::selector)
                        .anyMatch(selector -> selector instanceof OfferConstraints.Region
                                || selector instanceof OfferConstraints.Zone);
    }

    /** Returns why the volumes and their running workloads cannot go to an agent. */
    Optional<String> problem(AgentId id) {
        return state.whyNotOffered(id).isPresent()
                ? Optional.of("agent '%s' is unknown, disconnected or out of service"
                        .formatted(VolumeFacts.hostname(state, id)))
                : problem(state.agent(id).orElseThrow());
    }

    private Optional<String> problem(LiveAgent agent) {
        return mismatch(agent)
                .map(cause -> "agent '%s' %s".formatted(agent.info().hostname(), cause))
                .or(() -> VolumeLimits.roomProblem(state, agent, group, Resources.NONE));
    }

    private Optional<String> mismatch(LiveAgent agent) {
        if (agent.volumes().isEmpty()) {
            return Optional.of("has just connected and not yet reported its volumes, so retry in a few seconds");
        }
        // After a restore of the masters, the agent could mistake such a copy for the one that it is to build.
        if (group.stream()
                .anyMatch(volume ->
                        VolumeFacts.generations(agent, volume).anyMatch(found -> found >= volume.generation()))) {
            return Optional.of("has a copy that the masters do not know");
        }
        var unsuited =
                users().filter(user -> user.running() && !suits(user, agent)).findFirst();
        if (unsuited.isPresent()) {
            return Optional.of("does not meet the constraints of '%s'"
                    .formatted(unsuited.get().placement().workload()));
        }
        var arriving = state.decided().volumes().on(agent.id()).stream()
                .filter(other -> !inGroup(other) && (other.movingTo(agent.id()) || other.state() == State.RESTORING))
                .flatMap(other -> other.users().stream());
        var free = agent.unused().allocatableTo(role).flattened().minusUpTo(needs(arriving));
        return free.contains(needs(users()))
                ? Optional.empty()
                : Optional.of("has no room for the tasks (%s)".formatted(needs(users())));
    }

    private static Resources needs(Stream<NamedVolume.User> users) {
        return Resources.sum(users.filter(NamedVolume.User::running)
                .distinct()
                .map(NamedVolume.User::resources)
                .toList());
    }

    private Stream<NamedVolume.User> users() {
        return group.stream().flatMap(volume -> volume.users().stream()).distinct();
    }

    private boolean inGroup(NamedVolume volume) {
        return group.stream().anyMatch(member -> member.id().equals(volume.id()));
    }

    private boolean suits(NamedVolume.User user, LiveAgent agent) {
        var needs = compiled.computeIfAbsent(
                user,
                any -> new AgentNeeds(
                        role,
                        new AgentChoice(
                                user.placement().constraints(), List.of(), List.of(), 1, List.of(user.runtime()))));
        return state.decided()
                        .framework(user.frameworkId())
                        .map(framework -> suitability.suitsIfListed(framework.info(), needs, agent.info()))
                        .orElse(true)
                && !user.placement().rules().excluded().contains(agent.id())
                && suitsSiblings(user, agent.info());
    }

    private boolean suitsSiblings(NamedVolume.User user, AgentInfo agent) {
        return siblingRules.computeIfAbsent(user, this::siblingRules).allow(agent);
    }

    private SiblingRules siblingRules(NamedVolume.User user) {
        var others = siblings(user)
                .flatMap(id -> state.agent(id).stream())
                .map(LiveAgent::info)
                .toList();
        var candidates = state.offerableAgents().stream()
                .filter(other -> !group.getFirst().heldBy(other.id()))
                .map(LiveAgent::info)
                .filter(other -> permits(user, other))
                .toList();
        return new SiblingRules(user.placement(), others, candidates);
    }

    /** Returns the agents on which the workload's other instances have their volumes, or soon will. */
    private Stream<AgentId> siblings(NamedVolume.User user) {
        return siblings
                .computeIfAbsent(
                        user,
                        any -> state.decided().volumes().of(role).values().stream()
                                .filter(other -> !user.mounted().contains(other.id())
                                        && other.users().stream()
                                                .anyMatch(own -> own.running()
                                                        && own.is(
                                                                user.frameworkId(),
                                                                user.placement().workload())))
                                .flatMap(other -> other.move().map(NamedVolume.Move::target).or(other::holder).stream())
                                .toList())
                .stream();
    }

    private Resources ofAgent(NamedVolume.User user) {
        return state.decided().clusterResources().without(user.resources());
    }
}
