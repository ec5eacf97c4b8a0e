package io.moorage.service.engine.rules;

import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Refusals;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.volume.VolumeSpec;
import java.util.List;
import java.util.Optional;

/** Rejects the updates after which a service would start on empty volumes in place of those with its data. */
public final class VolumeChangeRules {
    private VolumeChangeRules() {}

    public static Optional<Refusal> check(AppDefinition before, AppDefinition after, KnownVolumes known) {
        if (startsEmpty(before, after)) {
            return invalid(
                    "The service would start empty, without the data in volume '%s'. Keep the entry that 'moor convert %s' prints. At another path, write {name: %s%s}."
                            .formatted(
                                    dropped(before, after).getFirst().name(),
                                    after.id(),
                                    dropped(before, after).getFirst().name(),
                                    dropped(before, after).getFirst().perInstance() ? ", perInstance: true" : ""));
        }
        if (before.resident() && after.hasNamedVolumes()) {
            return checkAdoption(before, after, known);
        }
        return VolumeSpec.differOnlyInSize(
                        before.options().persistentVolumes(), after.options().persistentVolumes())
                ? Optional.empty()
                : Optional.of(
                        Refusals.invalidObject(
                                "/",
                                "Persistent volumes cannot be added, removed or changed, except for the size of one that is not of type 'mount'. Use a new ID."));
    }

    /** Returns whether named volumes give way to others that nobody has chosen by name, or the reverse. */
    public static boolean startsEmpty(AppDefinition before, AppDefinition after) {
        var dropped = dropped(before, after);
        var added = dropped(after, before);
        return !dropped.isEmpty()
                && (after.resident()
                        || added.stream().anyMatch(after.ownMounts()::contains)
                        || (!added.isEmpty() && dropped.stream().anyMatch(before.ownMounts()::contains)));
    }

    private static Optional<Refusal> checkAdoption(AppDefinition before, AppDefinition after, KnownVolumes known) {
        var role = before.roles().role();
        if (!role.equals(after.roles().role())) {
            return Optional.of(Refusals.invalidObject("/role", "Cannot be changed with persistent volumes."));
        }
        for (var volume : before.options().persistentVolumes()) {
            if (!volume.equals(new VolumeSpec(volume.containerPath(), volume.sizeMib()))) {
                return invalid(
                        "A persistent volume with a type, maxSize, profileName or constraints needs the older syntax.");
            }
            var name = after.ownMount(volume.containerPath())
                    .map(mount -> mount.forInstance(0).name());
            if (name.isEmpty()) {
                return invalid(
                        "The service would start without the data of its persistent volume '%s'. Keep the entry that 'moor convert %s' prints."
                                .formatted(volume.containerPath(), after.id()));
            }
            if (known.find(role, name.get()).isPresent()) {
                return invalid(
                        "The persistent volume '%s' cannot become volume '%s', which exists. Destroy that volume if you no longer need it."
                                .formatted(volume.containerPath(), name.get()));
            }
        }
        return Optional.empty();
    }

    /** A mount of {@code NAME-0} keeps the first instance's data of the per-instance mount {@code NAME}, and the reverse. */
    private static List<NamedMount> dropped(AppDefinition from, AppDefinition to) {
        return from.spec().mounts().stream()
                .filter(mount -> to.spec().mounts().stream()
                        .noneMatch(other -> other.forInstance(0)
                                .name()
                                .equals(mount.forInstance(0).name())))
                .toList();
    }

    private static Optional<Refusal> invalid(String message) {
        return Optional.of(Refusals.invalidObject("/volumes", message));
    }
}
