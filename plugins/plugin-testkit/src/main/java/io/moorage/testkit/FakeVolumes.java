package io.moorage.testkit;

import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.ExitStatus;
import io.moorage.api.Experimental;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.VolumeSettings;
import io.moorage.api.VolumeSupport;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.ClusterVolume.State;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.api.volume.VolumeUse;
import io.moorage.api.volume.VolumeWriters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The named volumes of a {@link SchedulerHost}. A launch creates them, and is dropped if they are not ready on its agent. The test
 * moves and loses them. A name must be unique among all roles.
 */
@Experimental
public final class FakeVolumes {
    private final SchedulerHost host;
    private final Map<String, Entry> volumes = new TreeMap<>();
    private final List<VolumeUse> uses = new ArrayList<>();
    private List<ClusterVolume> published = List.of();

    private static final class Entry {
        final Role role;
        final long sizeMib;
        final VolumeSettings settings;
        final List<ClusterVolume.Event> events = new ArrayList<>();
        Optional<String> adoptedId = Optional.empty();
        State state = State.READY;
        boolean many;
        AgentId holder;

        Entry(Role role, long sizeMib, VolumeSettings settings, AgentId holder) {
            this.role = role;
            this.sizeMib = sizeMib;
            this.settings = settings;
            this.holder = holder;
        }
    }

    FakeVolumes(SchedulerHost host) {
        this.host = host;
    }

    /** Returns the agent of each volume, by name. */
    public SortedMap<String, AgentId> holders() {
        var holders = new TreeMap<String, AgentId>();
        volumes.forEach((name, volume) -> holders.put(name, volume.holder));
        return holders;
    }

    public void create(Role role, String name, long sizeMib, AgentId holder) {
        volumes.put(name, new Entry(role, sizeMib, VolumeSettings.DEFAULT, holder));
        set(name, State.READY, holder);
    }

    /** Changes a volume and leaves its tasks alone, as a recovery does. An unplaced volume ignores the holder. */
    public void set(String name, State state, AgentId holder) {
        entry(name).state = state;
        entry(name).holder = holder;
        publish();
        host.drain();
    }

    /** Begins the last pass of a move, which stops the volume's tasks. {@link #set} ends it. */
    public void stopForMove(String name) {
        set(name, State.MOVING, entry(name).holder);
        host.tasksOn(entry(name).holder).stream()
                .filter(task -> task.info.volumes().stream()
                        .anyMatch(mount -> mount.name().equals(name)))
                .forEach(task -> host.update(
                        task.info.taskId(),
                        TaskState.TASK_KILLED,
                        Optional.of(StatusReason.AGENT_DRAINING),
                        Optional.empty(),
                        Optional.of(new ExitStatus.Signalled(15))));
    }

    /** Adds a {@link ClusterVolume.Event}. */
    public void report(String name, String kind, String message) {
        var events = entry(name).events;
        events.add(new ClusterVolume.Event(events.size() + 1L, host.now(), kind, message));
        publish();
        host.drain();
    }

    /** Sets what an agent's offers say about volumes. The default is {@link VolumeSupport#COPIES}. */
    public void support(AgentId agent, VolumeSupport support) {
        host.agent(agent).volumeSupport = support;
    }

    /** Creates the new volumes of tasks that start together, and returns whether the tasks may start. */
    boolean mount(Offer offer, List<TaskInfo> tasks) {
        var mounts = tasks.stream().flatMap(task -> task.volumes().stream()).toList();
        mounts.stream()
                .filter(mount -> mount.sizeMib() > 0)
                .forEach(mount -> volumes.putIfAbsent(
                        mount.name(),
                        new Entry(
                                offer.role(),
                                mount.sizeMib(),
                                mount.settings().orElse(VolumeSettings.DEFAULT),
                                offer.agentId())));
        mounts.stream()
                .flatMap(mount -> Optional.ofNullable(volumes.get(mount.name())).stream())
                .filter(volume -> volume.state == State.UNPLACED)
                .forEach(volume -> {
                    volume.state = State.READY;
                    volume.holder = offer.agentId();
                });
        return mounts.stream()
                .allMatch(mount -> Optional.ofNullable(volumes.get(mount.name()))
                        .filter(volume -> volume.role.equals(offer.role())
                                && volume.state == State.READY
                                && volume.holder.equals(offer.agentId()))
                        .isPresent());
    }

    /** Keeps the order and the submission of a claim that is declared again. */
    void claim(SchedulerCall.ClaimVolumes call) {
        var added = new ArrayList<>(call.uses());
        var kept = new ArrayList<VolumeUse>();
        for (var old : uses) {
            var workload = old.claim().workload();
            var same = added.stream()
                    .filter(use -> use.name().equals(old.name())
                            && use.claim().workload().equals(workload))
                    .findFirst();
            if (same.isPresent()) {
                added.remove(same.get());
                var rule = new VolumeWriters(false, claims(old.names().getFirst()), List.of());
                kept.add(same.get().with(rule.renewed(same.get().claim())));
            } else if (!call.all() && !call.replaced().contains(workload)) {
                kept.add(old);
            }
        }
        uses.clear();
        uses.addAll(kept);
        uses.addAll(added);
    }

    /**
     * Returns the claims on a volume, oldest first.
     *
     * @since 0.6
     */
    public List<VolumeClaim> claims(String name) {
        return uses.stream()
                .filter(use -> use.covers(name))
                .map(VolumeUse::claim)
                .toList();
    }

    private VolumeWriters writers(String name) {
        var volume = entry(name);
        claims(name).stream()
                .flatMap(claim -> claim.writers().stream())
                .forEach(given -> volume.many = given == VolumeClaim.Writers.MANY);
        var tasks = host.tasksOn(volume.holder).stream()
                .filter(any -> volume.state != State.UNPLACED)
                .flatMap(task -> task.info.volumes().stream()
                        .filter(mount -> mount.name().equals(name) && !mount.readOnly())
                        .flatMap(mount -> mount.writer().stream())
                        .distinct());
        return new VolumeWriters(volume.many, claims(name), tasks.toList());
    }

    void adopt(SchedulerCall.AdoptVolume call) {
        var agent = host.agent(call.agentId());
        var old = agent.total
                .reserved(call.role())
                .filter(kind -> kind.disk()
                        .flatMap(Disk::persistence)
                        .filter(found -> found.id().equals(call.persistenceId()))
                        .isPresent());
        if (agent.up
                && !old.isEmpty()
                && !volumes.containsKey(call.name())
                && host.tasksOn(agent.id).stream()
                        .noneMatch(task -> task.info.resources().contains(old))) {
            agent.total = agent.total.minus(old).plus(old.configured());
            volumes.put(
                    call.name(),
                    new Entry(
                            call.role(),
                            (long) old.configured().flattened().units(Resources.DISK),
                            call.settings(),
                            agent.id));
            entry(call.name()).adoptedId = Optional.of(call.volumeId());
        }
    }

    Resources diskOn(SimAgent agent) {
        return Resources.of(0, 0, (double) volumes.entrySet().stream()
                .filter(volume -> volume.getValue().holder.equals(agent.id))
                .mapToLong(volume -> OwnVolumes.diskMib(
                        volume.getKey(),
                        volume.getValue().sizeMib,
                        volume.getValue().settings,
                        agent.volumeSupport == VolumeSupport.CLONES))
                .sum());
    }

    void subscribed() {
        published = List.of();
    }

    /** Queues an event if the scheduler's view has changed. */
    void publish() {
        if (volumes.isEmpty() || !ClusterVolume.requestedBy(host.framework())) {
            return;
        }
        var current = volumes.keySet().stream()
                .map(this::describe)
                .filter(this::isVisible)
                .toList();
        if (!current.equals(published)) {
            host.post(new SchedulerEvent.VolumesChanged(
                    current,
                    published.stream()
                            .filter(volume -> !isVisible(volume))
                            .map(ClusterVolume::id)
                            .toList()));
            published = current;
        }
    }

    /** The master reports the volumes of {@code stateful} to every framework. */
    private boolean isVisible(ClusterVolume volume) {
        return host.framework().roles().contains(volume.role())
                || volume.role().value().equals("stateful");
    }

    private ClusterVolume describe(String name) {
        var volume = entry(name);
        var agent = host.agent(volume.holder);
        return new ClusterVolume(
                volume.adoptedId.orElse(name),
                volume.role,
                name,
                volume.state,
                Optional.of(new ClusterVolume.Holder(agent.id, agent.host, agent.up))
                        .filter(any -> volume.state != State.UNPLACED),
                volume.sizeMib,
                volume.settings,
                volume.events,
                writers(name));
    }

    private Entry entry(String name) {
        return Objects.requireNonNull(volumes.get(name), () -> "no volume " + name);
    }
}
