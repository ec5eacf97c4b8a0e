package io.moorage.engine.command.plugins;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.Decided;
import java.util.List;

/**
 * The record of the alerts that the masters have announced. It is a plugin entry under a reserved ID, because every release can
 * store those. A new kind of record would need a capability, which is unknown for a master that is down.
 */
public final class StoredAlerts {
    public static final PluginId OWNER = new PluginId("moorage:alerts");

    private static final String KEY = "state";

    private StoredAlerts() {}

    /** Returns the record, which is empty if none was stored. */
    public static Blob read(Decided decided) {
        return decided.plugin(OWNER).entries().getOrDefault(KEY, Blob.EMPTY);
    }

    public static Result store(View view, Blob state) {
        var draft = new Result.Draft();
        if (!state.equals(read(view.decided()))) {
            draft.change(new DurableChange.PluginEntriesChanged(OWNER, List.of(KEY), List.of(state), List.of()));
        }
        return draft.build();
    }
}
