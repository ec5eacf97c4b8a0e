package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.Devices;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Experimental;
import io.moorage.api.FaultDomain;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.api.VolumeSupport;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.resource.CountedResources;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.mount.NamedMount;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The combined offers of one agent in one role. It tracks the remaining resources as a round places tasks. */
@Experimental
public final class AgentOffer {
    /** The pseudo-attribute for which {@link #attribute} returns the agent's hostname. */
    public static final String HOSTNAME = "hostname";

    /** The pseudo-attribute for the region of the agent's fault domain. */
    public static final String REGION = "@region";

    /** The pseudo-attribute for the zone of the agent's fault domain. */
    public static final String ZONE = "@zone";

    /** The maximum number of attributes that {@link #attributes} returns, taken in name order. */
    public static final int ATTRIBUTES_MAX = 64;
    /** The length to which attribute values are truncated. */
    public static final int ATTRIBUTE_LENGTH_MAX = 256;

    /** How long before its maintenance window an agent is considered to be leaving. */
    public static final Duration SOON = Duration.ofMinutes(15);

    private final List<OfferId> ids = new ArrayList<>();
    private final List<TaskInfo> launches = new ArrayList<>();
    private final List<Convert> conversions = new ArrayList<>();
    private final List<SchedulerCall.LaunchGroup> groups = new ArrayList<>();
    private final Offer first;
    private final int attributeChars;
    private final Optional<Unavailability> leaving;
    private final Map<RoleClaim, Resources> free = new HashMap<>();
    private Resources left = Resources.NONE;
    private Devices devices;
    private VolumeLocations volumes;
    private String label = "";

    /**
     * Creates a combined offer with no resources.
     *
     * @param first the offer that identifies the agent and role; pass it to {@link #add} to include its resources
     */
    public AgentOffer(Offer first, Instant now) {
        this(first, now, new VolumeLocations(new KnownVolumes()));
    }

    private AgentOffer(Offer first, Instant now, VolumeLocations volumes) {
        this.volumes = volumes;
        this.first = first;
        devices = first.devices();
        leaving = first.unavailability()
                .filter(unavailable -> !unavailable.start().isAfter(now.plus(SOON)))
                .filter(unavailable ->
                        unavailable.end().filter(end -> !end.isAfter(now)).isEmpty());
        attributeChars = attributes().entrySet().stream()
                .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
    }

    private AgentOffer(AgentOffer original, Resources remaining) {
        first = original.first;
        volumes = original.volumes;
        leaving = original.leaving;
        attributeChars = original.attributeChars;
        left = remaining;
        devices = original.devices.ifFreed(original.left, remaining);
    }

    private record AgentRole(AgentId agentId, Role role, Optional<String> heldFor) {}

    /** Combines offers by agent, role and {@link #heldFor}. They keep their order, except that leaving agents come last. */
    public static List<AgentOffer> combine(List<Offer> given, Instant now) {
        return combine(given, now, new KnownVolumes());
    }

    /** Combines offers on which tasks with named volumes can be placed. */
    public static List<AgentOffer> combine(List<Offer> given, Instant now, KnownVolumes known) {
        var volumes = new VolumeLocations(known);
        var byAgent = new LinkedHashMap<AgentRole, AgentOffer>();
        for (var offer : given) {
            byAgent.computeIfAbsent(
                            new AgentRole(offer.agentId(), offer.role(), offer.heldFor()),
                            agent -> new AgentOffer(offer, now, volumes))
                    .add(offer);
        }
        return byAgent.values().stream()
                .sorted(Comparator.comparing(offer -> offer.leaving().isPresent()))
                .toList();
    }

    /**
     * Adds the resources of an offer.
     *
     * @param offer an offer for the same agent and role, no older than those added before
     */
    public void add(Offer offer) {
        ids.add(offer.id());
        devices = offer.devices();
        left = left.plus(offer.resources());
        free.clear();
    }

    /**
     * Allocates the task's resources from those remaining, reserved ones first, and records the launch with them.
     *
     * @param task a task that requests amounts by name only; they must be {@link #free}. A task with volumes
     *     names its exact resources instead
     */
    public void launch(TaskInfo task, RoleClaim claim) {
        launches.add(allocate(task, claim));
    }

    /** Returns the agent's name for messages. */
    public String label() {
        if (label.isEmpty()) {
            label = AgentLabel.of(agentId(), host());
        }
        return label;
    }

    /** Like {@link #launch}, for a group whose executor is new and was created with {@link ExecutorInfo#builtIn}. */
    public void launchGroup(SchedulerCall.LaunchGroup group, RoleClaim claim) {
        var id = group.executor().executorId();
        groups.add(new SchedulerCall.LaunchGroup(
                ExecutorInfo.builtIn(id, allocate(id.value(), group.executor().resources(), claim)),
                group.tasks().stream().map(task -> allocate(task, claim)).toList()));
    }

    private TaskInfo allocate(TaskInfo task, RoleClaim claim) {
        var allocated = task.with(allocate(task.taskId().value(), task.resources(), claim));
        if (CountedResources.anyIn(allocated.resources())) {
            allocated = withItemVariables(allocated);
        }
        if (!task.volumes().isEmpty()) {
            mount(task.volumes().stream().map(NamedMount::of).toList());
        }
        return allocated;
    }

    /** A custom executor finds the items in the task's resources instead. */
    private static TaskInfo withItemVariables(TaskInfo task) {
        if (task.executor().filter(ExecutorInfo::custom).isPresent()) {
            return task;
        }
        var old = task.command();
        var environment = new TreeMap<>(old.environment());
        environment.putAll(CountedResources.variables(task.resources()));
        return task.toBuilder()
                .command(
                        new CommandInfo(old.shell(), old.value(), old.arguments(), environment, old.uris(), old.user()))
                .build();
    }

    /** Places named volumes on this agent and subtracts their disk, for a trial placement. A launch does this by itself. */
    public void mount(List<NamedMount> mounts) {
        if (!mounts.isEmpty()) {
            left = left.minusUpTo(Resources.of(0, 0, (double) volumes.mount(this, mounts)));
            free.clear();
        }
    }

    /** Returns the named volumes, which all offers of one {@link #combine} share. */
    public VolumeLocations volumes() {
        return volumes;
    }

    /** Returns a copy with other named volumes, for a trial placement. */
    public AgentOffer withVolumes(VolumeLocations other) {
        var trial = withRemaining(left);
        trial.volumes = other;
        return trial;
    }

    VolumeSupport volumeSupport() {
        return first.volumeSupport();
    }

    private Resources allocate(String id, Resources amounts, RoleClaim claim) {
        var wanted = CountedResources.anyIn(left) ? CountedResources.choose(amounts, claim.usable(left)) : amounts;
        var found = !claim.revocable()
                        && (left.special().isEmpty() || !wanted.converted().isEmpty())
                ? wanted
                : claim.select(left, wanted)
                        .orElseThrow(() ->
                                new IllegalArgumentException("Task '%s' needs %s, but agent '%s' has only %s left."
                                        .formatted(id, wanted, agentId().value(), left)));
        left = left.minus(found);
        devices = devices.after(found);
        if (!claim.revocable() && left.anyRevocable()) {
            // Free resources are offered both as regular and as revocable ones.
            left = left.minusUpTo(found.filter(kind -> !kind.persistent()).asRevocable());
        }
        free.clear();
        return found;
    }

    /** Applies a reservation or volume operation to the remaining resources, and records it. */
    public void convert(Convert operation) {
        left = left.apply(operation.change());
        free.clear();
        conversions.add(operation);
    }

    /** Returns the operations with which to accept the offers. */
    public List<SchedulerCall.Operation> operations() {
        var operations = new ArrayList<SchedulerCall.Operation>(conversions);
        if (!launches.isEmpty()) {
            operations.add(new SchedulerCall.Launch(launches));
        }
        operations.addAll(groups);
        return operations;
    }

    /** Returns all remaining resources, with their reservations and volumes. */
    public Resources remaining() {
        return left;
    }

    /** Returns what is free on the agent's devices after the launches so far. */
    public Devices devices() {
        return devices;
    }

    /** Returns an offer of the same agent with other resources, for a trial placement. It cannot be accepted. */
    public AgentOffer withRemaining(Resources resources) {
        return new AgentOffer(this, resources);
    }

    /** Returns an offer with the resources that would remain after a launch, for a trial placement. */
    public AgentOffer afterLaunch(Resources wanted, RoleClaim claim) {
        var trial = withRemaining(left);
        trial.allocate("trial", wanted, claim);
        return trial;
    }

    public List<OfferId> ids() {
        return Collections.unmodifiableList(ids);
    }

    public List<TaskInfo> launches() {
        return Collections.unmodifiableList(launches);
    }

    public AgentId agentId() {
        return first.agentId();
    }

    public String host() {
        return first.hostname();
    }

    public String ip() {
        return first.ip();
    }

    public Role role() {
        return first.role();
    }

    /** Returns the ID of the only workload that may use these resources, if the master held them for one. */
    public Optional<String> heldFor() {
        return first.heldFor();
    }

    /** Returns the remaining resources that the claim can use, summed by name. Custom sets and ranges are counted. */
    public Resources free(RoleClaim claim) {
        return free.computeIfAbsent(claim, same -> CountedResources.asAmounts(claim.usable(left)));
    }

    /** Returns the role's {@link Offer#quotaLimits}. */
    public SortedMap<String, Value.Scalar> quotaLimits() {
        return first.quotaLimits();
    }

    /** Returns the agent's maintenance window if it is in progress or starts within {@link #SOON}. */
    public Optional<Unavailability> leaving() {
        return leaving;
    }

    /** Returns how many of the models the agent has, by their cache IDs. */
    public int cached(List<String> models) {
        return first.cachedModels().isEmpty()
                ? 0
                : (int) models.stream().filter(first.cachedModels()::contains).count();
    }

    /** Returns whether the agent can use a runtime. True if the agent does not advertise its runtimes. */
    public boolean hasRuntime(String name) {
        return RuntimeStatus.isPresent(name, first.missingRuntimes(), first.pluginRuntimes());
    }

    /** Returns whether the agent runs on a machine of a node pool. */
    public boolean rented() {
        return first.attributes().containsKey(MachineAttributes.MACHINE);
    }

    /** Returns whether the provider may take the agent's machine back. */
    public boolean interruptible() {
        return MachineAttributes.interruptible(first.attributes());
    }

    /** Returns the agent's size, or what remains of the offer if that is unknown. */
    Resources total() {
        return first.agentResources().orElse(left).nonRevocable().flattened();
    }

    /** Returns the share of the agent's CPUs or memory that remains, whichever is smaller. It is 1 if the agent's size is unknown. */
    double freeShare() {
        var total = total();
        var remaining = left.nonRevocable().flattened();
        return Stream.of(Resources.CPUS, Resources.MEM)
                .filter(name -> total.thousandths(name) > 0)
                .mapToDouble(name -> remaining.units(name) / total.units(name))
                .min()
                .orElse(1);
    }

    public Optional<FaultDomain> domain() {
        return first.domain();
    }

    /** Returns an attribute as text, or the value of {@link #HOSTNAME}, {@link #REGION} or {@link #ZONE}. */
    public Optional<String> attribute(String name) {
        return attribute(name, host(), domain(), first.attributes());
    }

    /** Returns what {@link #attribute(String)} would return for an offer of the agent. */
    public static Optional<String> attribute(ClusterAgent agent, String name) {
        return attribute(name, agent.hostname(), agent.domain(), agent.attributes());
    }

    private static Optional<String> attribute(
            String name, String host, Optional<FaultDomain> domain, Map<String, Value> attributes) {
        Optional<String> pseudo = switch (name) {
            case HOSTNAME -> Optional.of(host);
            case REGION -> domain.map(FaultDomain::region).map(AgentOffer::text);
            case ZONE -> domain.map(FaultDomain::zone).map(AgentOffer::text);
            default -> Optional.empty();
        };
        return pseudo.or(() -> Optional.ofNullable(attributes.get(name)).map(AgentOffer::text));
    }

    /** Returns up to {@link #ATTRIBUTES_MAX} attributes as text, plus any region and zone, but not the hostname. */
    public SortedMap<String, String> attributes() {
        var texts = new TreeMap<String, String>();
        for (var entry : first.attributes().entrySet()) {
            if (texts.size() == ATTRIBUTES_MAX) {
                break;
            }
            texts.put(entry.getKey(), text(entry.getValue()));
        }
        domain().ifPresent(domain -> {
            texts.put(REGION, text(domain.region()));
            texts.put(ZONE, text(domain.zone()));
        });
        return Collections.unmodifiableSortedMap(texts);
    }

    /** How long the {@link #attributes} are together. */
    int attributeChars() {
        return attributeChars;
    }

    private static String text(Value value) {
        return text(value.toString());
    }

    private static String text(String text) {
        return text.length() <= ATTRIBUTE_LENGTH_MAX ? text : text.substring(0, ATTRIBUTE_LENGTH_MAX);
    }
}
