package io.moorage.workload.volume;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.Experimental;
import io.moorage.api.Filters;
import io.moorage.api.Internal;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.volume.DataLoss;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.volume.VolumeBinding.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The persistent volumes of a framework's instances. An instance's first launch creates its volumes and reserves its
 * task's scalar resources; later launches go to the same agent. Only {@link #destroy} and the end of a
 * {@link DetachedVolumes retention period} delete data.
 *
 * <p>A {@code GangPlacer} drives this class by itself. With an {@link OfferRound}, pass events to {@link #on} and offers
 * through {@link #cleanUp}, match with {@link #deciders}, launch with {@link #attach}, and end each turn with
 * {@link #settle}.
 *
 * <p>A volume without a stored binding is never deleted. If the plugin is removed, the master unreserves only CPUs and
 * memory; after a new installation, the volumes go to the instances with the same key and role.
 */
@Experimental
public final class PersistentVolumes {
    /** The role for workloads that have volumes but no role, because nothing can be reserved for {@code *}. */
    public static final Role DEFAULT_ROLE = new Role("stateful");

    /** The name of the table that holds the bindings. */
    public static final String TABLE = "moorage.volumes";

    private final Bindings bindings;
    private final Reservations reservations;
    private final DetachedVolumes detached;
    private final ExtraReservations extra;
    private final Adoptions adoptions;
    private final AgentStates agents = new AgentStates();

    /**
     * Loads the bindings.
     *
     * @param framework the framework's name, which labels its reservations and must not change
     * @param roles the framework's roles, to which a role is added while its volumes await cleanup
     */
    public PersistentVolumes(String framework, StateStore store, RoleUse roles) {
        bindings = new Bindings(store, roles);
        reservations = new Reservations(framework);
        detached = new DetachedVolumes(bindings, store);
        extra = new ExtraReservations(bindings, reservations, store, roles);
        adoptions = new Adoptions(bindings, store, roles);
    }

    /**
     * Returns the volumes that are becoming named ones.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Javadoc allows this tag on a method.
    public Adoptions adoptions() {
        return adoptions;
    }

    /**
     * Returns the reservations for instances that are about to grow.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Javadoc allows this tag on a method.
    public ExtraReservations extra() {
        return extra;
    }

    /** Returns the volumes that belong to no instance. */
    public DetachedVolumes detached() {
        return detached;
    }

    /** Returns the order in which interchangeable instances should reuse volumes: those with the newest data first. */
    public Comparator<VolumeBinding> mostRecentFirst() {
        return Comparator.<VolumeBinding>comparingLong(
                        binding -> binding.state() == State.KEPT || binding.state() == State.RELEASING
                                ? bindings.lastUse(binding.id())
                                : Long.MAX_VALUE)
                .reversed();
    }

    /** Puts a binding that is not in use first in {@link #mostRecentFirst}. */
    public void prefer(String id) {
        bindings.markUsed(id);
    }

    Bindings bindings() {
        return bindings;
    }

    /** Returns the role, or {@link #DEFAULT_ROLE} in place of {@code *}. */
    public static Role roleFor(Role role) {
        return role.equals(Role.DEFAULT) ? DEFAULT_ROLE : role;
    }

    public Optional<VolumeBinding> find(String key) {
        return Optional.ofNullable(bindings.byKey().get(key));
    }

    /** Finds a binding by its {@link VolumeBinding#id}, unless it has been destroyed. */
    public Optional<VolumeBinding> findById(String id) {
        return bindings.byId(id).filter(binding -> binding.state() != State.DESTROYING);
    }

    /** Returns the bindings whose key has the prefix, sorted by key. */
    public List<VolumeBinding> withPrefix(String prefix) {
        return List.copyOf(
                bindings.byKey().subMap(prefix, prefix + Character.MAX_VALUE).values());
    }

    /**
     * Returns what destroying the volumes of the instances with this prefix gives up. Each loss is named by a volume's path.
     *
     * @since 0.6
     */
    public List<DataLoss> losses(String prefix) {
        return losses(withPrefix(prefix));
    }

    static List<DataLoss> losses(List<VolumeBinding> bindings) {
        var instances = new TreeMap<String, Integer>();
        bindings.stream()
                .filter(binding -> binding.state() != State.LOST)
                .flatMap(binding -> DetachedVolumes.paths(binding.volumes()).stream())
                .forEach(path -> instances.merge(path, 1, Integer::sum));
        return instances.entrySet().stream()
                .map(volume -> new DataLoss(
                        volume.getKey(),
                        "the persistent volume '%s' of %d %s; for 24 hours, 'moor volume list' shows the data as destroyed"
                                .formatted(
                                        volume.getKey(),
                                        volume.getValue(),
                                        volume.getValue() == 1 ? "instance" : "instances")))
                .toList();
    }

    /** Returns an error message if the instance already has different volumes. Check this at submission. */
    public Optional<String> conflict(VolumeRequest request) {
        return find(request.key())
                .filter(binding ->
                        !binding.role().equals(request.claim().role()) || !request.accepts(binding.volumes()))
                .map(binding ->
                        "Instance '%s' already has volumes with another role, size or path. Use the same settings, or delete its data first."
                                .formatted(request.key()));
    }

    /** Keeps the instance's data for a later launch, and unreserves its other resources once its task is terminal. */
    public void keep(String key) {
        find(key).ifPresent(bindings::release);
    }

    /** Deletes the instance's data once its task is terminal. The next launch with this key gets new volumes. */
    public void destroy(String key) {
        find(key).ifPresent(bindings::destroy);
    }

    /** Observes an event. Call it for every event. */
    public void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            bindings.reconcile(turn);
        } else if (event instanceof SchedulerEvent.UpdateOperationStatus update) {
            bindings.update(turn, update.status());
        } else if (event instanceof SchedulerEvent.AgentRecovered agent && agent.fate() == AgentFate.GONE) {
            // TASK_GONE_BY_OPERATOR does not prove this: maintenance causes it too, and keeps the volumes.
            bindings.agentGone(agent.agentId());
            adoptions.released(agent.agentId(), id -> true);
        } else if (event instanceof SchedulerEvent.AgentsChanged changed) {
            agents.update(changed);
        }
    }

    /** Returns the roles that need offers for cleanup or for extra reservations. */
    public Set<Role> readyRoles() {
        if (bindings.cleaning().isEmpty() && extra.isEmpty()) {
            return Set.of();
        }
        return Stream.concat(
                        bindings.cleaning().stream(),
                        extra.pending().values().stream().flatMap(List::stream))
                .map(VolumeBinding::role)
                .collect(Collectors.toSet());
    }

    /** Calls {@link OfferDemand#settle} with the given roles and those that need offers for cleanup. */
    public void settle(Turn turn, OfferDemand demand, Set<Role> ready, Set<Role> grown) {
        detached.settle(turn);
        extra.prune();
        var allReady = new HashSet<>(ready);
        allReady.addAll(readyRoles());
        allReady.addAll(adoptions.leftoverRoles());
        var allGrown = new HashSet<>(grown);
        allGrown.addAll(bindings.takeGrown());
        allGrown.addAll(extra.takeGrown());
        allGrown.retainAll(allReady);
        demand.settle(turn, allReady, allGrown);
    }

    /** Accepts the offers that have something to destroy, unreserve or set aside, and returns the others. */
    public List<Offer> cleanUp(Turn turn, List<Offer> offers) {
        var rest = new ArrayList<Offer>();
        var pending = extra.pending();
        for (var offer : offers) {
            adoptions.released(
                    offer.agentId(),
                    id -> reservations
                            .reservedFor(id::equals, offer.agentResources().orElse(offer.resources()))
                            .isEmpty());
            var resizing = pending.getOrDefault(offer.agentId(), List.of());
            if ((offer.resources().special().isEmpty() && resizing.isEmpty())
                    || offer.heldFor().isPresent()
                    || !cleanUpOffer(turn, offer, resizing)) {
                rest.add(offer);
            }
        }
        return rest;
    }

    private boolean cleanUpOffer(Turn turn, Offer given, List<VolumeBinding> resizing) {
        var offer = AgentOffer.combine(List.of(given), turn.now()).getFirst();
        extra.serve(offer, given.agentResources().orElse(given.resources()), resizing, turn.now());
        for (var binding : bindings.cleaning()) {
            var volumes =
                    binding.agentId().equals(offer.agentId()) && binding.role().equals(offer.role())
                            ? binding.volumesIn(offer.remaining())
                            : Resources.NONE;
            if (volumes.isEmpty()) {
                continue;
            }
            if (binding.state() == State.DESTROYING || bindings.isExpired(binding.id())) {
                bindings.destroy(binding);
                offer.convert(Bindings.destroy(binding, volumes));
            } else if (reservations
                    .reservedFor(binding.id()::equals, offer.remaining())
                    .isEmpty()) {
                bindings.put(binding.in(State.KEPT));
            }
        }
        reservations.unreserve(
                id -> bindings.byId(id)
                        .filter(binding -> binding.state() == State.BOUND || binding.state() == State.CREATING)
                        .isEmpty(),
                offer);
        if (offer.operations().isEmpty()) {
            return false;
        }
        // The filter only takes effect if the operations fail.
        turn.call(new Accept(offer.ids(), offer.operations(), Filters.DEFAULT));
        return true;
    }

    /** Returns a decider for the volumes, followed by the given ones, which then examine the {@link #preview}. */
    public <W> List<Decider<W>> deciders(
            BiFunction<W, AgentOffer, Optional<VolumeRequest>> request, List<Decider<W>> others) {
        var all = new ArrayList<Decider<W>>();
        all.add(Decider.named(
                "volumes",
                (work, offer) -> request.apply(work, offer)
                        .map(wanted -> decide(wanted, offer))
                        .orElse(Verdict.YES)));
        for (var other : others) {
            all.add(Decider.named(
                    other.name(),
                    (work, offer) -> other.decide(
                            work,
                            request.apply(work, offer)
                                    .map(wanted -> preview(wanted, offer))
                                    .orElse(offer))));
        }
        return all;
    }

    private Verdict decide(VolumeRequest request, AgentOffer offer) {
        var binding = find(request.key());
        if (binding.isPresent()) {
            var conflict = conflict(request);
            return conflict.isEmpty()
                            && binding.get().agentId().equals(offer.agentId())
                            && binding.get()
                                            .volumesIn(offer.remaining())
                                            .special()
                                            .size()
                                    == request.volumes().size()
                    ? decideGrowth(binding.get(), request, offer)
                    : new Verdict.No(Verdict.Reason.CONSTRAINT, conflict.orElseGet(() -> unavailable(binding.get())));
        }
        int found = Reservations.chooseDisks(request, offer).size();
        if (found == request.volumes().size()) {
            return Verdict.YES;
        }
        var missing = request.volumes().get(found);
        return new Verdict.No(
                Verdict.Reason.DISK,
                detached().occupying(request.claim().role(), offer.agentId())
                        + "agent %s offers no suitable %s disk with %d MiB for volume '%s'"
                                .formatted(offer.label(), missing.type(), missing.sizeMib(), missing.containerPath()));
    }

    private Verdict decideGrowth(VolumeBinding binding, VolumeRequest request, AgentOffer offer) {
        var needed = new VolumeSizes(reservations, binding, request, offer.remaining()).neededDisk();
        return unreserved(binding, offer).contains(needed)
                ? Verdict.YES
                : new Verdict.No(
                        Verdict.Reason.DISK,
                        "agent %s does not offer the %d MiB of disk by which the volumes of '%s' must grow"
                                .formatted(
                                        offer.label(),
                                        Math.round(needed.flattened().units(Resources.DISK)),
                                        binding.key()));
    }

    /** Returns whether the offer has a suitable disk for each new volume. */
    public static boolean hasDisks(VolumeRequest request, AgentOffer offer) {
        return Reservations.chooseDisks(request, offer).size()
                == request.volumes().size();
    }

    /** Returns the amounts among the resources that are reserved for an instance's task, without its volumes. */
    public Resources reservedFor(VolumeBinding binding, Resources resources) {
        return reservations.reservedFor(binding.id()::equals, resources).flattened();
    }

    /** Returns why no task can start on the volumes, if their agent is known to be gone or out of service. */
    public Optional<String> obstacle(VolumeBinding binding) {
        return binding.state() == State.LOST
                        || agents.outOfService(binding.agentId()).isPresent()
                ? Optional.of("T" + unavailable(binding).substring(1) + ".")
                : Optional.empty();
    }

    private String unavailable(VolumeBinding binding) {
        var state = agents.outOfService(binding.agentId())
                .orElse(agents.isActive(binding.agentId()) ? "busy" : "drained, deactivated, disconnected or busy");
        return "the volumes of '%s' are on agent %s, which %s"
                .formatted(
                        binding.key(),
                        AgentLabel.of(binding.agentId(), binding.host()),
                        binding.state() == State.LOST
                                ? "was marked gone; delete the instance's data to start it elsewhere"
                                : "is " + state);
    }

    /** Returns a copy of the offer with what the task can use: its own reservation, but not the disk of new volumes. */
    public AgentOffer preview(VolumeRequest request, AgentOffer offer) {
        return offer.withRemaining(find(request.key())
                .map(binding -> resized(binding, request, unreserved(binding, offer)))
                .orElseGet(() -> offer.remaining().minus(Resources.of(Reservations.chooseDisks(request, offer)))));
    }

    private Resources unreserved(VolumeBinding binding, AgentOffer offer) {
        var own = reservations.reservedFor(binding.id()::equals, offer.remaining());
        return offer.remaining().minus(own).plus(own.unreserve());
    }

    private Resources resized(VolumeBinding binding, VolumeRequest request, Resources free) {
        if (!request.accepts(binding.volumes())) {
            return free;
        }
        var sizes = new VolumeSizes(reservations, binding, request, free);
        var left = free;
        if (free.contains(sizes.neededDisk())) {
            for (var operation : sizes.operations()) {
                left = left.apply(operation);
            }
        }
        return left;
    }

    /**
     * Adds the reservations and any new volumes to an offer that passed the {@link #deciders}. The reservation is
     * renewed at each launch, so a task may differ in size from the previous one. A {@link VolumeRequest#resizable} request
     * also resizes the volumes.
     *
     * @return the task with its volumes and exact resources, for {@link AgentOffer#launch}
     */
    public TaskInfo attach(Turn turn, VolumeRequest request, AgentOffer offer, TaskInfo task) {
        var binding = find(request.key())
                .map(known -> new VolumeBinding(
                        known.id(),
                        known.key(),
                        known.role(),
                        known.agentId(),
                        location(offer),
                        known.volumes(),
                        State.BOUND))
                .orElseGet(() -> create(turn, request, offer));
        reservations.unreserve(binding.id()::equals, offer);
        var sizes = new VolumeSizes(reservations, binding, request, offer.remaining());
        sizes.operations().forEach(operation -> offer.convert(new SchedulerCall.Convert(Optional.empty(), operation)));
        bindings.put(binding.with(binding.key(), sizes.recorded()));
        var resources = binding.volumesIn(offer.remaining());
        for (var resource : request.claim().usable(offer.remaining()).find(task.resources()).orElseThrow().stream()
                .toList()) {
            resources = resources.with(reservations.reserve(binding, resource, offer, turn.now()));
        }
        return task.with(resources);
    }

    /** Does the same for a task group, whose built-in executor gets the volumes. */
    public SchedulerCall.LaunchGroup attach(
            Turn turn, VolumeRequest request, AgentOffer offer, SchedulerCall.LaunchGroup group) {
        var total = group.tasks().stream()
                .map(TaskInfo::resources)
                .reduce(group.executor().resources(), Resources::plus);
        var left = attach(turn, request, offer, group.tasks().getFirst().with(total))
                .resources();
        var tasks = new ArrayList<TaskInfo>();
        for (var task : group.tasks()) {
            tasks.add(task.with(left.find(task.resources()).orElseThrow()));
            left = left.minus(tasks.getLast().resources());
        }
        return new SchedulerCall.LaunchGroup(
                ExecutorInfo.builtIn(group.executor().executorId(), left), tasks);
    }

    private static Map<String, String> location(AgentOffer offer) {
        var location = new HashMap<>(offer.attributes());
        location.put(AgentOffer.HOSTNAME, offer.host());
        return location;
    }

    private VolumeBinding create(Turn turn, VolumeRequest request, AgentOffer offer) {
        var id = VolumeNames.newId(request.key(), turn.entropy());
        var binding = new VolumeBinding(
                id, request.key(), offer.role(), offer.agentId(), location(offer), request.volumes(), State.CREATING);
        offer.convert(Bindings.create(
                binding,
                reservations.reserveDisks(binding, Reservations.chooseDisks(request, offer), offer, turn.now())));
        return binding;
    }
}
