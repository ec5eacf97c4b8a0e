package io.moorage.workload.volume;

import io.moorage.api.Disk;
import io.moorage.api.Experimental;
import io.moorage.api.Resource;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.Value.Scalar;
import io.moorage.workload.offer.BoundedPattern;
import io.moorage.workload.spec.Constraint;
import java.util.List;
import java.util.Optional;

/**
 * A persistent volume that an instance needs.
 *
 * @param containerPath where the task finds the volume, relative to its sandbox
 * @param sizeMib the size; a MOUNT disk is taken whole and must be at least this large
 * @param sizeMaxMib the size of the largest acceptable MOUNT disk
 * @param profile the profile that the disk must have
 * @param constraints LIKE and UNLIKE constraints on the root path of the disk
 */
@Stable
public record VolumeSpec(
        String containerPath,
        int sizeMib,
        DiskType type,
        Optional<Integer> sizeMaxMib,
        Optional<String> profile,
        @Experimental List<Constraint> constraints) {
    /** The type of disk. ROOT is the disk of the agent's work directory. */
    public enum DiskType {
        ROOT,
        PATH,
        MOUNT
    }

    public VolumeSpec {
        constraints = List.copyOf(constraints);
        if (sizeMib < 1
                || containerPath.isBlank()
                || List.of(containerPath.split("/", -1)).contains("..")) {
            throw new IllegalArgumentException(
                    "Volume '%s' needs a size of at least 1 MiB and a path without '..'.".formatted(containerPath));
        }
    }

    /** Describes a volume on the agent's root disk. */
    public VolumeSpec(String containerPath, int sizeMib) {
        this(containerPath, sizeMib, DiskType.ROOT, Optional.empty(), Optional.empty(), List.of());
    }

    /** Returns whether resizing can turn one list of volumes into the other. A MOUNT disk cannot be resized. */
    public static boolean differOnlyInSize(List<VolumeSpec> some, List<VolumeSpec> others) {
        return some.stream()
                .map(VolumeSpec::fixedPart)
                .toList()
                .equals(others.stream().map(VolumeSpec::fixedPart).toList());
    }

    /** Returns the role, or {@code stateful} in place of {@code *}, which cannot have persistent volumes. */
    public static Role roleFor(Role role) {
        return PersistentVolumes.roleFor(role);
    }

    private VolumeSpec fixedPart() {
        return type == DiskType.MOUNT ? this : new VolumeSpec(containerPath, 1, type, sizeMaxMib, profile, constraints);
    }

    /** Returns the part of a free resource that this volume would take, if the resource is a suitable disk. */
    Optional<Resource> takeFrom(Resource disk) {
        var source = disk.kind().disk().flatMap(Disk::source);
        var root = source.flatMap(Disk.Source::root).orElse("");
        boolean suitable = disk.name().equals(Resources.DISK)
                && source.map(known -> known.type().name()).orElse("ROOT").equals(type.name())
                && source.flatMap(Disk.Source::profile).equals(profile)
                && disk.value() instanceof Scalar size
                && size.units() >= sizeMib
                && (type != DiskType.MOUNT || size.units() <= sizeMaxMib.orElse(Integer.MAX_VALUE))
                && constraints.stream()
                        .allMatch(constraint -> BoundedPattern.matches(
                                        constraint.value().orElse(""), root)
                                .equals(Optional.of(constraint.operator() == Constraint.Operator.LIKE)));
        return suitable
                ? Optional.of(Resource.of(
                        Resources.DISK, type == DiskType.MOUNT ? disk.value() : Scalar.of(sizeMib), disk.kind()))
                : Optional.empty();
    }
}
