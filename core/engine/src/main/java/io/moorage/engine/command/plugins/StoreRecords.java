package io.moorage.engine.command.plugins;

import io.moorage.api.Blob;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.state.Decided;
import java.util.List;
import java.util.Optional;

/** The records of the cluster's stores. They share the reserved ID of {@link StoredAlerts}. */
public final class StoreRecords {
    private static final String PREFIX = "store/";

    private StoreRecords() {}

    public static Optional<Blob> read(Decided decided, String purpose) {
        return Optional.ofNullable(decided.plugin(StoredAlerts.OWNER).entries().get(PREFIX + purpose));
    }

    public static Result set(Command.RecordStore command) {
        return new Result.Draft()
                .change(new DurableChange.PluginEntriesChanged(
                        StoredAlerts.OWNER, List.of(PREFIX + command.purpose()), List.of(command.record()), List.of()))
                .build();
    }
}
