package io.moorage.workload.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A buffer of puts and deletes that keeps the last change per key until it is flushed into a batch. If a turn fails
 * partway, the next turn flushes its changes. The buffer grows with the number of keys changed in a turn.
 */
@Internal
public final class StateWriter {
    private Map<String, Optional<Supplier<Blob>>> unflushed = new LinkedHashMap<>();

    /** Buffers a record. It is serialized at flush time and must not be modified before then. */
    public void put(String key, JsonNode json) {
        put(key, () -> json);
    }

    /** Buffers a record that is built at flush time, so that it costs nothing if it is replaced first. */
    public void put(String key, Supplier<? extends JsonNode> json) {
        putEncoded(key, () -> Blob.utf8(JsonText.print(json.get())));
    }

    public void putEncoded(String key, Supplier<Blob> value) {
        unflushed.put(key, Optional.of(value));
    }

    public void put(String key, Blob value) {
        unflushed.put(key, Optional.of(() -> value));
    }

    public void delete(String key) {
        unflushed.put(key, Optional.empty());
    }

    public void flush(Turn turn) {
        if (unflushed.isEmpty()) {
            return;
        }
        unflushed.forEach((key, value) ->
                turn.call(value.isPresent() ? new Put(key, value.get().get()) : new Delete(key)));
        unflushed = new LinkedHashMap<>();
    }
}
