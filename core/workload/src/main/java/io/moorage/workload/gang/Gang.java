package io.moorage.workload.gang;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.Value.Scalar;
import io.moorage.workload.volume.VolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tasks of one role that are launched in one batch or not at all. A gang of one member places a single task.
 *
 * @param priority higher values are placed first; ties go to the gang that was submitted first
 * @param members the members in rank order
 * @param running the {@link Assignment#location} of each active task by component, which constraints count too
 * @param region the region to which the gang is bound, because its workload already runs there
 */
@Stable
public record Gang(
        String id,
        int priority,
        List<Member> members,
        Map<String, List<Map<String, String>>> running,
        Optional<String> region) {
    /** The size limit, which keeps a launch with every peer's address in every environment within one batch. */
    public static final int MEMBERS_MAX = 256;

    public Gang {
        members = List.copyOf(members);
        running = Map.copyOf(running);
        if (members.size() > MEMBERS_MAX
                || members.stream()
                                .map(member -> member.spec().claim().role())
                                .distinct()
                                .count()
                        != 1) {
            throw new IllegalArgumentException(
                    "Gang '%s' must have 1 to %d members, all in one role.".formatted(id, MEMBERS_MAX));
        }
    }

    public Gang(String id, int priority, List<Member> members, Map<String, List<Map<String, String>>> running) {
        this(id, priority, members, running, Optional.empty());
    }

    public Gang(String id, List<Member> members) {
        this(id, 0, members, Map.of());
    }

    /**
     * Returns the name of a resource of which the members together need more than its limit.
     *
     * @param limits the role's {@link io.moorage.api.Offer#quotaLimits}
     */
    public Optional<String> exceededLimit(Map<String, Scalar> limits) {
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        var total = total();
        return limits.entrySet().stream()
                .filter(limit ->
                        total.thousandths(limit.getKey()) > limit.getValue().thousandths())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the scalar resources of all members and their volumes. */
    Resources total() {
        long volumesMib = members.stream()
                .flatMap(member -> member.volumes().stream())
                .flatMap(request -> request.volumes().stream())
                .mapToLong(VolumeSpec::sizeMib)
                .sum();
        return members.stream()
                .map(member -> member.spec().sizes().toResources())
                .reduce(Resources.of(0, 0, (double) volumesMib), Resources::plus);
    }

    /** Returns whether the gang may start in any one region. */
    boolean choosesRegion() {
        return region.isEmpty()
                && members.stream().allMatch(member -> member.spec().machines().remoteRegions());
    }

    /** Returns whether the members may start in different regions. */
    boolean spansRegions() {
        return region.isEmpty()
                && members.stream().allMatch(member -> member.spec().machines().spanRegions());
    }

    /** Returns whether any member is revocable. */
    boolean revocable() {
        return members.stream().anyMatch(member -> member.spec().claim().revocable());
    }

    /** Returns a copy whose members use revocable resources. */
    Gang asRevocable() {
        var changed = members.stream()
                .map(member -> new Member(
                        member.component(),
                        member.index(),
                        member.spec().withRevocable(true),
                        member.ports(),
                        member.preferredPorts(),
                        member.volumes(),
                        member.excludedAgents()))
                .toList();
        return new Gang(id, priority, changed, running, region);
    }

    public Role role() {
        return members.getFirst().spec().claim().role();
    }
}
