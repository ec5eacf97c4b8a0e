package io.moorage.link.volume;

import io.moorage.api.Resources;
import io.moorage.api.format.Requires;
import io.moorage.api.format.TypeName;
import java.util.Optional;

/** Where a holder gets the data of a new generation. */
public sealed interface VolumeSource {
    /** An empty directory, which gets the files of the first image that mounts it. */
    @TypeName("Empty")
    record Empty() implements VolumeSource {}

    /** A snapshot of this volume, or of another one of the same role or, in an environment, of the same team. */
    @TypeName("Snapshot")
    record Snapshot(String volumeId, String snapshotId) implements VolumeSource {}

    /** The copy that the holder received in this attempt. */
    @TypeName("Moved")
    record Moved(String moveId) implements VolumeSource {}

    /**
     * The holder's own copy of an earlier generation.
     *
     * @param volumeId present if the copy is taken from another volume of the same role
     */
    @TypeName("KeptCopy")
    record KeptCopy(
            long generation,
            @Requires(VolumeCopy.CAPABILITY) Optional<String> volumeId) implements VolumeSource {
        public KeptCopy(long generation) {
            this(generation, Optional.empty());
        }
    }

    /** The directory of a persistent volume on the holder, which is renamed. */
    @TypeName("Adopted")
    record Adopted(Resources persistentVolume) implements VolumeSource {}
}
