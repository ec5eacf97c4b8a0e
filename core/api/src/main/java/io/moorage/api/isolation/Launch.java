package io.moorage.api.isolation;

import io.moorage.api.Stable;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Preparation.Isolation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * A container that is about to start.
 *
 * <p>The image of a Docker task is pulled first if it determines the user. {@code uid} and {@code gid} do not follow an
 * isolator's Docker option {@code user}. If {@link ContainerConfig#hasImageUser} is true, they are the role's user, which
 * stands for the tenant on the host, while the container's processes can have any user.
 *
 * @param limits the limits derived from the container's resources and tightened by earlier extensions
 * @param uid the user that a process task switches to after the exec prefixes; empty if it keeps the agent's user.
 *     Also the user of a Docker task, from its parameter {@code user} or its image; empty if the image lacks
 *     that name
 * @param assignments the IDs of the container's resource units, by resource name
 * @param mounts the task's host volumes, its other volumes at absolute paths, and the mounts that earlier extensions
 *     added
 * @param gid the primary group of that user
 */
@Stable
public record Launch(
        ContainerConfig config,
        Limits limits,
        OptionalInt uid,
        Map<String, List<String>> assignments,
        List<Mount> mounts,
        OptionalInt gid) {
    public Launch {
        assignments = Collections.unmodifiableSortedMap(new TreeMap<>(assignments));
        mounts = List.copyOf(mounts);
    }

    /** Creates a launch whose user has the group with the same number. */
    public Launch(
            ContainerConfig config,
            Limits limits,
            OptionalInt uid,
            Map<String, List<String>> assignments,
            List<Mount> mounts) {
        this(config, limits, uid, assignments, mounts, uid);
    }

    /** Returns a launch as the agent's user, without units or mounts. */
    public static Launch of(ContainerConfig config) {
        return new Launch(config, Limits.of(config.task()), OptionalInt.empty(), Map.of(), List.of());
    }

    /** Returns the IDs of the container's units of a resource; empty if it has none. */
    public List<String> units(String resource) {
        return assignments.getOrDefault(resource, List.of());
    }

    /** Returns a result that changes nothing, to be extended with its {@code with} methods. */
    public Isolation unchanged() {
        return Isolation.none(limits);
    }
}
