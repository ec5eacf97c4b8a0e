package io.moorage.workload.demand;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.VolumeLocations;
import io.moorage.workload.spec.AgentConditions;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import io.moorage.workload.volume.VolumeRequest;
import io.moorage.workload.volume.VolumeSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The builder of a {@link Shape} from a specification. The shape never allows an agent that the specification rules out.
 * If the master cannot check a requirement, the shape has fewer tasks, or names the {@link SeenAgents} that meet it.
 *
 * <p>A node pool rents nothing for a shape that names its agents, because a new machine is not among them.
 */
@Experimental
public final class ShapeBuilder {

    private final TaskSpec spec;
    private final SeenAgents agents;
    private final List<Predicate<AgentOffer>> tests = new ArrayList<>();
    private final Set<AgentId> except = new LinkedHashSet<>();
    private Optional<List<AgentId>> only = Optional.empty();
    private List<List<OfferConstraints.Constraint>> alternatives = List.of(List.of());
    private Resources resources;
    private List<Peer> peers = List.of();
    private List<Map<String, String>> locations = List.of();
    private List<AgentId> proven = List.of();
    private int wanted;
    private long volumeDiskMib;
    private int perAgentMax = Integer.MAX_VALUE;

    /**
     * An active task of the same workload.
     *
     * @param location see {@link io.moorage.workload.spec.TaskCandidate}
     */
    @Experimental
    public record Peer(AgentId agentId, Map<String, String> location) {}

    public ShapeBuilder(TaskSpec spec, SeenAgents agents) {
        this.spec = spec;
        this.agents = agents;
        resources = spec.sizes().toResources();
        if (!spec.mounts().isEmpty()) {
            followVolumes(agents.volumes(), spec.claim().role());
        }
    }

    private void followVolumes(VolumeLocations volumes, Role role) {
        var holder = volumes.holder(role, spec.mounts()).map(ClusterVolume.Holder::agentId);
        only = volumes.obstacle(role, spec.mounts()).isPresent() ? Optional.of(List.of()) : holder.map(List::of);
        volumeDiskMib = volumes.addedDiskMib(
                role, spec.mounts(), holder.filter(agents::clones).isPresent());
    }

    /**
     * Sets the tasks that constraints such as UNIQUE count. The stream is consumed only if there is such a constraint.
     *
     * @param wantedTasks the number of tasks that should be active at once
     */
    public ShapeBuilder peers(int wantedTasks, Stream<Peer> active) {
        peers = spec.dependsOnPeers() ? active.toList() : List.of();
        return locations(wantedTasks, peers.stream().map(Peer::location).toList());
    }

    /** Like {@link #peers}, for tasks whose agents are not known. */
    public ShapeBuilder locations(int wantedTasks, List<Map<String, String>> active) {
        wanted = wantedTasks;
        locations = active;
        return this;
    }

    /** Adds resources that each task needs besides its sizes, such as fixed ports. */
    public ShapeBuilder plus(Resources more) {
        resources = resources.plus(more);
        if (more.ports().count() > 0) {
            perAgentMax = 1;
        }
        return this;
    }

    /** Rules out agents whose fault domain is in another region. An empty region rules out all with a fault domain. */
    public ShapeBuilder inRegion(Optional<String> region) {
        alternatives = Stream.<OfferConstraints.Predicate>concat(
                        Stream.of(new OfferConstraints.NotExists()),
                        region.map(OfferConstraints.TextEquals::new).stream())
                .map(predicate -> List.of(new OfferConstraints.Constraint(new OfferConstraints.Region(), predicate)))
                .toList();
        return this;
    }

    /** Rules out remote agents, unless the specification has opted in to them. */
    public ShapeBuilder from(HomeRegion home) {
        return spec.machines().remoteRegions() || home.name().isEmpty() ? this : inRegion(home.name());
    }

    /** Rules out the agents of all other regions. */
    public ShapeBuilder from(HomeRegion home, String region) {
        if (home.name().equals(Optional.of(region))) {
            return inRegion(home.name());
        }
        alternatives = List.of(List.of(new OfferConstraints.Constraint(
                new OfferConstraints.Region(), new OfferConstraints.TextEquals(region))));
        return this;
    }

    /** Rules out agents. */
    public ShapeBuilder except(Collection<AgentId> excluded) {
        except.addAll(excluded);
        return this;
    }

    /** Rules out all other agents. */
    public ShapeBuilder only(Collection<AgentId> allowed, int tasksPerAgentMax) {
        only = Optional.of(only.map(known ->
                        known.stream().filter(Set.copyOf(allowed)::contains).toList())
                .orElse(List.copyOf(allowed)));
        perAgentMax = Math.min(perAgentMax, tasksPerAgentMax);
        return this;
    }

    /** Names agents on which such a task has just run. They count as suitable even if they were never offered. */
    public ShapeBuilder provenOn(Collection<AgentId> suitable) {
        proven = List.copyOf(suitable);
        return this;
    }

    /** Adds new volumes, or else sends the task to the agent that has its volumes. Call it after {@link #plus}. */
    public ShapeBuilder volumes(VolumeRequest request, PersistentVolumes volumes) {
        var binding = volumes.find(request.key());
        if (binding.isPresent()) {
            var state = binding.get().state();
            if (state == VolumeBinding.State.BOUND || state == VolumeBinding.State.CREATING) {
                // The task is assumed to fit its reservation until an offer shows that it has grown.
                resources = resources.minusUpTo(agents.resources(binding.get().agentId())
                        .map(all -> volumes.reservedFor(binding.get(), all))
                        .filter(reserved -> !reserved.isEmpty())
                        .orElse(resources.scalars()));
            }
            boolean usable = state != VolumeBinding.State.LOST
                    && volumes.conflict(request).isEmpty();
            return only(usable ? List.of(binding.get().agentId()) : List.of(), 1);
        }
        for (var volume : request.volumes()) {
            if (volume.type() == VolumeSpec.DiskType.ROOT) {
                resources = resources.plus(Resources.of(0, 0, volume.sizeMib()));
            } else {
                perAgentMax = 1;
                tests.add(agent -> PersistentVolumes.hasDisks(request, agent));
            }
        }
        return this;
    }

    /**
     * Returns the shape of up to {@code count} tasks that start independently. It is empty if no agent is known to be
     * suitable, or if the tasks use only reservations, which no other role can take.
     */
    public Optional<Shape> build(int count) {
        var conditions = conditions(count);
        boolean separate = conditions.tasksPerHostMax().isPresent() && !agents.shareHosts();
        return shape(
                conditions,
                // The first task creates the named volumes, which decides where the others run.
                (!spec.dependsOnPeers() || separate) && volumeDiskMib == 0 ? count : 1,
                conditions.tasksPerHostMax().orElse(Integer.MAX_VALUE));
    }

    /**
     * Returns the shape of exactly {@code count} tasks. The caller must have chosen agents with {@link #only} on which
     * the tasks meet the constraints between them.
     */
    public Optional<Shape> buildPlaced(int count) {
        return shape(conditions(count), count, Integer.MAX_VALUE);
    }

    private AgentConditions conditions(int count) {
        return new AgentConditions(spec, Math.max(wanted, locations.size() + count), locations);
    }

    private Optional<Shape> shape(AgentConditions conditions, int count, int perHostMax) {
        var claim = spec.claim();
        if (claim.reserved() == RoleClaim.Reserved.ONLY) {
            return Optional.empty();
        }
        var excluded = new LinkedHashSet<>(except);
        if (!conditions.complete()) {
            peers.stream()
                    .filter(peer -> !conditions.allows(peer.location()))
                    .forEach(peer -> excluded.add(peer.agentId()));
        }
        if (claim.reserved() == RoleClaim.Reserved.NEVER && !claim.role().equals(Role.DEFAULT)) {
            // The master would count the role's reservations as room for the tasks.
            var reservations = new RoleClaim(claim.role(), RoleClaim.Reserved.ONLY);
            agents.matching(agent -> !agent.free(reservations).scalars().isEmpty()).stream()
                    .filter(id -> !proven.contains(id))
                    .forEach(excluded::add);
        }
        var allowed = allowed(conditions);
        if (allowed.filter(excluded::containsAll).isPresent() || excluded.size() > AgentChoice.AGENTS_MAX / 2) {
            return Optional.empty();
        }
        var required = conditions.required();
        var groups = alternatives.stream()
                .map(extra -> Stream.concat(required.stream(), extra.stream()).toList())
                .filter(all -> !all.isEmpty())
                .map(OfferConstraints.Group::new)
                .toList();
        var choice = new AgentChoice(
                new OfferConstraints(groups),
                allowed.orElse(List.of()).stream()
                        .limit(AgentChoice.AGENTS_MAX / 2)
                        .toList(),
                List.copyOf(excluded),
                Math.min(perAgentMax, perHostMax),
                spec.runtimes());
        var needed = claim.revocable() ? resources.asRevocable().plus(resources.minus(resources.scalars())) : resources;
        if (volumeDiskMib > 0 && !claim.revocable()) {
            needed = needed.plus(Resources.of(0, 0, (double) Math.ceilDiv(volumeDiskMib, count)));
        }
        return Optional.of(new Shape(needed, count, choice));
    }

    private Optional<List<AgentId>> allowed(AgentConditions conditions) {
        boolean complete = peers.isEmpty() ? conditions.complete() : conditions.completeWithoutPeerAgents();
        if (complete && tests.isEmpty()) {
            return only;
        }
        var suitable = new LinkedHashSet<>(proven);
        suitable.addAll(agents.matching(
                agent -> conditions.allows(agent) && tests.stream().allMatch(test -> test.test(agent))));
        only.map(Set::copyOf).ifPresent(suitable::retainAll);
        return Optional.of(List.copyOf(suitable));
    }
}
