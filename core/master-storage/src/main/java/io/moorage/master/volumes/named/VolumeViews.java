package io.moorage.master.volumes.named;

import io.moorage.engine.EngineConfig;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.master.server.Call;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import java.util.List;

/** Creates the views of named volumes with this master's configuration. */
public record VolumeViews(EngineConfig config, boolean hasStore) {
    /** Returns the visible volumes of the unfiltered state, except destroyed ones. */
    public List<NamedVolumeRow> rows(ClusterState state, Sight sight) {
        return new VolumeView(this, state, sight)
                .rows().stream().filter(row -> row.keptUntil().isEmpty()).toList();
    }

    VolumeView of(Call<?, ?> call) {
        return new VolumeView(this, call.published().state(), call.sight());
    }
}
