package io.moorage.engine.command.scheduler;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.engine.change.DurableChange.PluginEntriesChanged;
import io.moorage.engine.command.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Optional;

/** All that a batch puts and deletes, as one change: there may be thousands, and no other call of the batch looks at them. */
public final class PluginPuts {
    private PluginPuts() {}

    public static Result.Outcome of(PluginId id, Batch batch) {
        var newest = new LinkedHashMap<String, Optional<Blob>>();
        for (var call : batch.calls()) {
            if (call instanceof Put put) {
                newest.put(put.key(), Optional.of(put.value()));
            } else if (call instanceof Delete delete) {
                newest.put(delete.key(), Optional.empty());
            }
        }
        if (newest.isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var keys = new ArrayList<String>();
        var values = new ArrayList<Blob>();
        var deleted = new ArrayList<String>();
        newest.forEach((key, value) -> {
            (value.isPresent() ? keys : deleted).add(key);
            value.ifPresent(values::add);
        });
        return new Result.Draft()
                .change(new PluginEntriesChanged(id, keys, values, deleted))
                .build();
    }
}
