package io.moorage.engine.volumes;

import io.moorage.engine.state.ClusterState;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import java.util.Optional;

/** Tells clients what a recovery would do. */
public final class RecoveryPreview {
    private RecoveryPreview() {}

    /** Returns the source of a recovery that names none, or empty if the volume would wait for a decision. */
    public static Optional<VolumeSource> source(ClusterState state, NamedVolume volume) {
        return VolumeRecovery.defaultSource(volume, VolumeFacts.group(state, volume));
    }
}
