package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.ClusterRules;
import io.moorage.link.volume.AgentVolumes;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * Makes the state that somebody may see of one. Whatever is rendered of it holds nothing else, so that no page and no stream has to
 * remember to leave something out. What an agent's tasks hold together stays; what is offered to others is not shown as offered.
 */
public final class VisibleStateApplier {
    private final ClusterState state;
    private final Sight sight;
    private final Set<FrameworkId> frameworks = new HashSet<>();
    private final Set<FrameworkId> withTasks = new HashSet<>();
    /** The frameworks that are visible only in the viewer's roles. */
    private final Set<FrameworkId> shared = new HashSet<>();

    private VisibleStateApplier(ClusterState state, Sight sight) {
        this.state = state;
        this.sight = sight;
        state.decided().frameworks().values().stream()
                .filter(sight::shares)
                .forEach(framework -> shared.add(framework.id()));
        state.decided().frameworks().values().forEach(framework -> see(framework.id(), framework.info()));
        state.live().frameworks().values().forEach(framework -> see(framework.id(), framework.info()));
    }

    private void see(FrameworkId id, FrameworkInfo info) {
        if (sight.framework(info)) {
            frameworks.add(id);
            if (sight.tasks(info)) {
                withTasks.add(id);
            }
        }
    }

    /** The same state for those who may see all. */
    public static ClusterState apply(ClusterState state, Sight sight) {
        return sight == Sight.ALL ? state : new VisibleStateApplier(state, sight).seen();
    }

    /** One agent alone, of that state. */
    public static LiveAgent apply(ClusterState state, LiveAgent agent, Sight sight) {
        return sight == Sight.ALL ? agent : new VisibleStateApplier(state, sight).seen(agent);
    }

    private ClusterState seen() {
        return new ClusterState(decided(), live());
    }

    private Decided decided() {
        var all = state.decided();
        PMap<AgentId, AdmittedAgent> agents = all.agents();
        for (var agent : all.agents().values()) {
            if (!agent.converted().isEmpty()) {
                agents = agents.plus(agent.id(), agent.with(seen(agent.converted())));
            }
        }
        PMap<TaskKey, KillIntent> kills = all.killIntents();
        for (var task : all.killIntents().keySet()) {
            kills = sight.task(state, task) ? kills : kills.minus(task);
        }
        var known = seen(all.frameworks());
        for (var id : shared) {
            known = known.plus(id, ownPart(all.framework(id).orElseThrow()));
        }
        return new Decided(
                all.nextAgentNumber(),
                all.nextFrameworkNumber(),
                agents,
                known,
                kills,
                HashTreePMap.empty(),
                roles(),
                sight.maintenance() ? all.maintenance() : Maintenance.NONE,
                HashTreePMap.empty(),
                all.hold().map(RestoreHold::withoutDetails),
                HashTreePMap.empty(),
                RemovedSecrets.NONE,
                ClusterRules.NONE,
                Optional.empty(),
                all.volumes().filter(sight::role),
                all.clusterResources());
    }

    private <T> PMap<FrameworkId, T> seen(PMap<FrameworkId, T> all) {
        var seen = all;
        for (var id : all.keySet()) {
            seen = frameworks.contains(id) ? seen : seen.minus(id);
        }
        return seen;
    }

    private PMap<Role, DecidedRole> roles() {
        PMap<Role, DecidedRole> roles = HashTreePMap.empty();
        for (var role : state.decided().roles().values()) {
            var seen = sight.role(role.role())
                    ? role
                    : role.with(DecidedRole.WEIGHT).with(Optional.empty());
            seen = sight.quota(role.role()) ? seen : seen.with(Quota.NONE);
            if (!seen.equals(DecidedRole.undecided(role.role()))) {
                roles = roles.plus(role.role(), seen);
            }
        }
        return roles;
    }

    private Live live() {
        var all = state.live();
        PMap<Integer, AgentPage> pages = HashTreePMap.empty();
        for (var page : all.agentPages().values()) {
            PMap<AgentId, LiveAgent> agents = HashTreePMap.empty();
            for (var agent : page.agents().values()) {
                agents = agents.plus(agent.id(), seen(agent));
            }
            pages = pages.plus(page.number(), new AgentPage(page.number(), agents));
        }
        var known = seen(all.frameworks());
        for (var framework : known.values()) {
            if (!withTasks.contains(framework.id())) {
                known = known.plus(
                        framework.id(),
                        new LiveFramework(
                                framework.id(),
                                framework.info(),
                                framework.incarnation(),
                                framework.suppressed(),
                                HashTreePMap.empty(),
                                framework.used()));
            }
        }
        for (var framework : all.frameworks().values()) {
            if (shared.contains(framework.id())) {
                known = known.plus(framework.id(), ownPart(framework, pages.values()));
            }
        }
        return new Live(all.epoch(), pages, known, offers(all), inverseOffers(all), all.awaited());
    }

    private OutstandingOffers offers(Live all) {
        return all.epoch()
                .map(epoch -> OutstandingOffers.of(
                        epoch,
                        all.offers().nextNumber(),
                        all.offers().all().stream()
                                .filter(offer -> offer.offeredTo().allMatch(frameworks::contains))
                                .toList()))
                .orElse(OutstandingOffers.NONE);
    }

    private InverseOffers inverseOffers(Live all) {
        return all.epoch()
                .map(epoch -> InverseOffers.of(
                        epoch,
                        all.inverseOffers().nextNumber(),
                        all.inverseOffers().all().stream()
                                .filter(standing -> frameworks.contains(standing.frameworkId()))
                                .toList()))
                .orElse(InverseOffers.NONE);
    }

    private LiveAgent seen(LiveAgent agent) {
        // In a large cluster, a tenant sees few of an agent's tasks.
        PMap<TaskKey, LiveTask> tasks = HashTreePMap.empty();
        for (var task : agent.tasks().values()) {
            tasks = visible(task.key().frameworkId(), task.role()) ? tasks.plus(task.key(), task) : tasks;
        }
        return new LiveAgent(
                agent.id(),
                agent.slot(),
                agent.info().with(seen(agent.info().resources())),
                agent.session(),
                agent.disconnectedAt(),
                agent.agentVersion(),
                tasks,
                LiveAgent.countEnding(tasks.values()),
                agent.executors()
                        .minusAll(agent.executors().entrySet().stream()
                                .filter(entry -> !visible(
                                        entry.getKey().frameworkId(),
                                        entry.getValue().role()))
                                .map(Map.Entry::getKey)
                                .toList()),
                seen(agent.used()),
                agent.estimate(),
                agent.disk(),
                agent.volumes()
                        .map(all -> new AgentVolumes(
                                all.copies().stream()
                                        .filter(copy -> sight.role(copy.volume().role()))
                                        .toList(),
                                all.clones())),
                agent.volumeDiskMib());
    }

    /** Without what is reserved to a role that may not be seen. */
    private Resources seen(Resources resources) {
        return resources.special().isEmpty()
                ? resources
                : resources.filter(kind -> kind.reservations().stream().allMatch(owner -> sight.role(owner.role())));
    }

    private boolean visible(FrameworkId id, Role role) {
        return withTasks.contains(id) || (shared.contains(id) && sight.owns(role));
    }

    private FrameworkInfo ownPart(FrameworkInfo info) {
        var roles = info.roles().stream().filter(sight::owns).toList();
        return info.in(roles.isEmpty() ? List.of(Role.DEFAULT) : roles);
    }

    private DecidedFramework ownPart(DecidedFramework all) {
        return new DecidedFramework(
                all.id(), ownPart(all.info()), all.plugin(), all.failoverDeadline(), all.tornDownAt(), List.of());
    }

    private LiveFramework ownPart(LiveFramework all, Collection<AgentPage> visiblePages) {
        var tasks = visiblePages.stream()
                .flatMap(page -> page.agents().values().stream())
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> task.key().frameworkId().equals(all.id()))
                .toList();
        var places = new HashMap<TaskId, AgentId>();
        tasks.forEach(task -> places.put(task.key().taskId(), task.agentId()));
        var used = Resources.sum(tasks.stream()
                .filter(task -> !task.latest().terminal())
                .map(task -> task.info().resources().exclusive())
                .toList());
        var hidden = all.suppressed().stream().filter(role -> !sight.owns(role)).toList();
        return new LiveFramework(
                all.id(),
                ownPart(all.info()),
                all.incarnation(),
                all.suppressed().minusAll(hidden),
                HashTreePMap.from(places),
                seen(used));
    }
}
