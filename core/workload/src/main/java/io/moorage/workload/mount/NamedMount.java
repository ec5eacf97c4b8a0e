package io.moorage.workload.mount;

import io.moorage.api.Experimental;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.VolumeWriter;
import io.moorage.api.volume.VolumeClaim;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An entry of {@code volumes} that names a volume.
 *
 * @param perInstance whether each instance has a volume of its own; see {@link #forInstance}
 * @param sizeMib 0 if the volume must already exist
 * @param settings present exactly if there is a size
 * @param writers the volume's setting, if the entry gives it. Since 0.6.
 * @param writer the definition that has the entry. Since 0.6.
 */
@Experimental
public record NamedMount(
        String name,
        String path,
        boolean readOnly,
        boolean perInstance,
        long sizeMib,
        Optional<VolumeSettings> settings,
        Optional<VolumeClaim.Writers> writers,
        Optional<VolumeWriter> writer) {
    public NamedMount {
        // Plugins store specifications as JSON, and older records lack these.
        writers = Objects.requireNonNullElse(writers, Optional.empty());
        writer = Objects.requireNonNullElse(writer, Optional.empty());
    }

    /**
     * Returns a copy with another writer.
     *
     * @since 0.6
     */
    public NamedMount withWriter(Optional<VolumeWriter> other) {
        return new NamedMount(name, path, readOnly, perInstance, sizeMib, settings, writers, other);
    }

    /** Returns the mount of one instance. A volume of its own has the name {@code NAME-INDEX}. */
    public NamedMount forInstance(int index) {
        return perInstance
                ? new NamedMount(name + "-" + index, path, readOnly, false, sizeMib, settings, writers, writer)
                : this;
    }

    public static NamedMount of(VolumeMount mount) {
        return new NamedMount(
                        mount.name(),
                        mount.path(),
                        mount.readOnly(),
                        false,
                        mount.sizeMib(),
                        mount.settings(),
                        Optional.empty(),
                        Optional.empty())
                .withWriter(mount.writer());
    }

    public VolumeMount toLaunch(VolumeMount.Placement placement) {
        return new VolumeMount(name, path, readOnly, sizeMib, settings, placement, Optional.empty(), writer);
    }

    /** Returns an error message if two mounts declare one volume differently. */
    public static Optional<String> conflict(List<NamedMount> mounts) {
        return mounts.stream()
                .filter(one -> mounts.stream().anyMatch(one::contradicts))
                .findFirst()
                .map(one ->
                        "The entries for volume '%s' differ in their size or settings. Give only one of them a size, and all the same 'perInstance'."
                                .formatted(one.name));
    }

    private boolean contradicts(NamedMount other) {
        return name.equals(other.name)
                && (perInstance != other.perInstance
                        || (sizeMib > 0
                                && other.sizeMib > 0
                                && (sizeMib != other.sizeMib || !settings.equals(other.settings))));
    }
}
