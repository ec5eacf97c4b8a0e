package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.api.VolumeSupport;
import io.moorage.api.VolumeWriter;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.ClusterVolume.Holder;
import io.moorage.api.scheduler.ClusterVolume.State;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.api.volume.VolumeWriters;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.mount.VolumeKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the named volumes are during one placement, including those that its launches create. */
@Experimental
public final class VolumeLocations {
    private final KnownVolumes known;
    private final Map<VolumeKey, ClusterVolume> planned = new HashMap<>();

    public VolumeLocations(KnownVolumes known) {
        this.known = known;
    }

    /** Returns a copy for a trial placement. */
    public VolumeLocations copy() {
        var copy = new VolumeLocations(known);
        copy.planned.putAll(planned);
        return copy;
    }

    /** Returns the agent to which the volumes bind a task, unless none of them is placed. */
    public Optional<Holder> holder(Role role, List<NamedMount> mounts) {
        return placed(role, mounts).findFirst().flatMap(ClusterVolume::holder);
    }

    /** Returns why no agent can run a task with these volumes now, as a clause in lower case. */
    public Optional<String> obstacle(Role role, List<NamedMount> mounts) {
        return byVolume(mounts).stream()
                .flatMap(mount -> obstacle(role, mount).stream())
                .findFirst()
                .or(() -> separation(placed(role, mounts).toList()))
                .or(() -> mounts.stream()
                        .flatMap(mount -> otherWriter(role, mount).stream())
                        .findFirst());
    }

    private Optional<String> otherWriter(Role role, NamedMount mount) {
        return writer(mount)
                .flatMap(writer ->
                        find(role, mount).flatMap(volume -> volume.writers().obstacle(writer)))
                .map(cause -> "volume '%s' is in use: %s".formatted(mount.name(), cause));
    }

    private static Optional<VolumeWriter> writer(NamedMount mount) {
        return mount.writer().filter(any -> !mount.readOnly());
    }

    private Optional<String> obstacle(Role role, NamedMount mount) {
        var volume = find(role, mount).orElse(null);
        if (volume == null) {
            return mount.sizeMib() > 0
                    ? Optional.empty()
                    : Optional.of(
                            "volume '%s' does not exist in role '%s'; check its name with 'moor volume list', or add 'size' to create it"
                                    .formatted(mount.name(), role.value()));
        }
        Optional<String> cause = switch (volume.state()) {
            case UNPLACED -> Optional.empty();
            case READY ->
                volume.holder()
                        .filter(holder -> !holder.connected())
                        .map(holder ->
                                "is on agent %s, which is not connected; if it will not return, run 'moor volume recover %s'"
                                        .formatted(label(holder), mount.name()));
            case MOVING -> Optional.of("is moving to another agent");
            case RESTORING -> Optional.of("is being restored; see 'moor volume describe %s'".formatted(mount.name()));
            case LOST -> Optional.of("is lost; run 'moor volume recover %s'".formatted(mount.name()));
        };
        return cause.map(text -> "volume '%s' %s".formatted(mount.name(), text));
    }

    private static Optional<String> separation(List<ClusterVolume> placed) {
        return placed.stream()
                .filter(other -> !agent(other).equals(agent(placed.getFirst())))
                .findFirst()
                .map(other -> "volumes '%s' and '%s' are on different agents; run 'moor volume move %s --to %s'"
                        .formatted(
                                placed.getFirst().name(),
                                other.name(),
                                other.name(),
                                AgentLabel.suffix(agent(placed.getFirst()))));
    }

    /** Returns the disk that a launch takes for new volumes. One that cannot grow keeps its size, so growth does not count. */
    public long addedDiskMib(Role role, List<NamedMount> mounts, boolean clones) {
        return byVolume(mounts).stream()
                .filter(mount ->
                        find(role, mount).flatMap(ClusterVolume::holder).isEmpty())
                .map(mount -> afterLaunch(role, mount, Optional.empty(), List.of()))
                .mapToLong(volume -> OwnVolumes.diskMib(volume.name(), volume.sizeMib(), volume.settings(), clones))
                .sum();
    }

    /** Decides whether a task with these volumes and this much sandbox space can use an offer. */
    public Verdict decide(AgentOffer offer, RoleClaim claim, List<NamedMount> mounts, double sandboxMib) {
        var role = claim.role();
        var obstacle = obstacle(role, mounts)
                .or(() -> placed(role, mounts)
                        .filter(volume -> !agent(volume).equals(offer.agentId()))
                        .findFirst()
                        .map(volume -> "volume '%s' is on agent %s, and not on %s"
                                .formatted(volume.name(), label(volume.holder().orElseThrow()), offer.label())));
        if (obstacle.isPresent()) {
            // More than the whole requirement, so that the holder's own rejection is the nearest miss.
            return new Verdict.No(Verdict.Reason.CONSTRAINT, obstacle.get(), Math.nextUp(1.0));
        }
        if (offer.volumeSupport() == VolumeSupport.NONE) {
            return new Verdict.No(
                    Verdict.Reason.CONSTRAINT, "agent %s cannot hold named volumes".formatted(offer.label()));
        }
        long needed = addedDiskMib(role, mounts, offer.volumeSupport() == VolumeSupport.CLONES);
        long free = (long) Math.max(
                0,
                Math.min(
                        offer.free(new RoleClaim(role, RoleClaim.Reserved.NEVER))
                                .units(Resources.DISK),
                        offer.free(RoleClaim.of(role)).units(Resources.DISK) - sandboxMib));
        return free >= needed
                ? Verdict.YES
                : new Verdict.No(
                        Verdict.Reason.DISK,
                        "agent %s offers %d MiB of disk for volumes, but they need %d%s"
                                .formatted(
                                        offer.label(),
                                        free,
                                        needed,
                                        needed > addedDiskMib(role, mounts, true)
                                                ? " with the staging copy for snapshots"
                                                : ""),
                        1 - (double) free / needed);
    }

    /** Records a launch, and returns the disk that its volumes take. */
    long mount(AgentOffer offer, List<NamedMount> mounts) {
        var role = offer.role();
        long added = addedDiskMib(role, mounts, offer.volumeSupport() == VolumeSupport.CLONES);
        var holder = Optional.of(new Holder(offer.agentId(), offer.host(), true));
        byVolume(mounts)
                .forEach(mount ->
                        planned.put(new VolumeKey(role, mount.name()), afterLaunch(role, mount, holder, mounts)));
        return added;
    }

    private ClusterVolume afterLaunch(Role role, NamedMount mount, Optional<Holder> holder, List<NamedMount> all) {
        var before = find(role, mount);
        var writers = before.map(ClusterVolume::writers).orElse(VolumeWriters.NONE);
        for (var other : all) {
            if (other.name().equals(mount.name())) {
                boolean many = before.isEmpty() && other.writers().equals(Optional.of(VolumeClaim.Writers.MANY));
                writers = new VolumeWriters(many || writers.many(), writers.claims(), writers.tasks());
                writers = writer(other).map(writers::plus).orElse(writers);
            }
        }
        return new ClusterVolume(
                "",
                role,
                mount.name(),
                State.READY,
                holder,
                Math.max(mount.sizeMib(), before.map(ClusterVolume::sizeMib).orElse(0L)),
                mount.settings().or(() -> before.map(ClusterVolume::settings)).orElse(VolumeSettings.DEFAULT),
                List.of(),
                writers);
    }

    /** Of several mounts of one volume, the one with a size declares it. */
    private static Collection<NamedMount> byVolume(List<NamedMount> mounts) {
        var declared = new LinkedHashMap<String, NamedMount>();
        mounts.forEach(mount ->
                declared.merge(mount.name(), mount, (one, other) -> one.sizeMib() >= other.sizeMib() ? one : other));
        return declared.values();
    }

    private Stream<ClusterVolume> placed(Role role, List<NamedMount> mounts) {
        return mounts.stream()
                .flatMap(mount -> find(role, mount).stream())
                .filter(volume -> volume.holder().isPresent());
    }

    private Optional<ClusterVolume> find(Role role, NamedMount mount) {
        return Optional.ofNullable(planned.get(new VolumeKey(role, mount.name())))
                .or(() -> known.find(role, mount.name()));
    }

    private static AgentId agent(ClusterVolume placed) {
        return placed.holder().orElseThrow().agentId();
    }

    private static String label(Holder holder) {
        return AgentLabel.of(holder.agentId(), holder.hostname());
    }
}
