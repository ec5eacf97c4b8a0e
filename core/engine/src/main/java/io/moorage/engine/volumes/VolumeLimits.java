package io.moorage.engine.volumes;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The disk, quota and number limits of named volumes. */
public final class VolumeLimits {
    static final int PER_CLUSTER_MAX = 10_000;
    static final int PER_TEAM_MAX = 2_000;
    static final int PER_AGENT_MAX = 256;

    private VolumeLimits() {}

    /** Returns the unreserved disk that volumes take on an agent. One that is being adopted still has its reservation. */
    static long diskMib(LiveAgent agent, Collection<NamedVolume> volumes) {
        boolean clones = agent.volumes().filter(AgentVolumes::clones).isPresent();
        return volumes.stream()
                .filter(volume -> !isBeingAdopted(volume))
                .mapToLong(volume -> OwnVolumes.diskMib(volume.name(), volume.sizeMib(), volume.settings(), clones))
                .sum();
    }

    private static boolean isBeingAdopted(NamedVolume volume) {
        return volume.source().filter(VolumeSource.Adopted.class::isInstance).isPresent();
    }

    /** The data of an adoption is already there, and its instance stays down until the adoption succeeds. */
    private static boolean areExempt(ClusterState state, Collection<NamedVolume> changed) {
        return changed.stream()
                .allMatch(volume -> isBeingAdopted(volume)
                        && state.decided().volumes().find(volume.id()).isEmpty());
    }

    /** Returns the disk that new or changed volumes take on an agent beyond their stored records. */
    static long addedMib(ClusterState state, LiveAgent agent, Collection<NamedVolume> changed) {
        var ids = changed.stream().map(NamedVolume::id).collect(Collectors.toSet());
        return diskMib(agent, changed)
                - diskMib(
                        agent,
                        state.decided().volumes().on(agent.id()).stream()
                                .filter(old -> ids.contains(old.id()))
                                .toList());
    }

    /** Returns why an agent has no room for new or changed volumes beside tasks that are about to start. */
    static Optional<String> roomProblem(
            ClusterState state, LiveAgent agent, Collection<NamedVolume> changed, Resources starting) {
        if (areExempt(state, changed)) {
            return Optional.empty();
        }
        var present = state.decided().volumes().on(agent.id());
        if (Stream.concat(present.stream(), changed.stream())
                        .map(NamedVolume::id)
                        .distinct()
                        .count()
                > Math.max(present.size(), PER_AGENT_MAX)) {
            return Optional.of("agent '%s' would have more than %d volumes"
                    .formatted(agent.info().hostname(), PER_AGENT_MAX));
        }
        var plain = Resources.of(
                agent.info().resources().beside(agent.used().plus(starting)).byName());
        long free = Math.max(0, (long) plain.units(Resources.DISK) - diskMib(agent, present));
        long needed = addedMib(state, agent, changed);
        return needed <= free
                ? Optional.empty()
                : Optional.of(
                        "agent '%s' has %d MiB of free disk, but %d MiB are needed, including any staging space for snapshots"
                                .formatted(agent.info().hostname(), free, needed));
    }

    /** Returns why a role may not have these new or larger volumes. */
    static Optional<String> quotaProblem(ClusterState state, Role role, Collection<NamedVolume> changed) {
        if (areExempt(state, changed)) {
            return Optional.empty();
        }
        var stored = state.decided().volumes().byId();
        var all = stored;
        for (var volume : changed) {
            all = all.plus(volume.id(), volume);
        }
        var team = new Role(role.value().split("/", -1)[0]);
        if (all.size() > stored.size()
                && (all.size() > PER_CLUSTER_MAX
                        || all.values().stream()
                                        .filter(volume -> volume.role().within(team))
                                        .count()
                                > PER_TEAM_MAX)) {
            return Optional.of("a team may have %d volumes and a cluster %d, including those destroyed in the last day"
                    .formatted(PER_TEAM_MAX, PER_CLUSTER_MAX));
        }
        for (var owner : state.decided().roles().values()) {
            var limit = owner.quota().limits().get(Resources.DISK);
            if (limit != null && role.within(owner.role())) {
                long total = sizeMib(all.values(), owner.role());
                if (total > limit.thousandths() / 1_000 && total > sizeMib(stored.values(), owner.role())) {
                    return Optional.of(
                            "the volumes of role '%s' would have %d MiB, which exceeds its disk limit of %d MiB"
                                    .formatted(owner.role().value(), total, limit.thousandths() / 1_000));
                }
            }
        }
        return Optional.empty();
    }

    private static long sizeMib(Collection<NamedVolume> volumes, Role role) {
        return volumes.stream()
                .filter(volume ->
                        volume.destroyedAt().isEmpty() && volume.role().within(role))
                .mapToLong(NamedVolume::sizeMib)
                .sum();
    }

    static Optional<String> definitionProblem(String name, long sizeMib, VolumeSettings settings) {
        if (!VolumeMount.isName(name)) {
            return Optional.of("a name has " + VolumeMount.NAME_RULE);
        }
        return sizeMib < 1 || sizeMib > VolumeMount.SIZE_MIB_MAX
                ? Optional.of("the size must be between 1 MiB and 1 PiB")
                : settings.problem();
    }
}
