package io.moorage.service.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateWriter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The stored scaling decisions of each app, newest first. */
final class DecisionLog {
    private static final int DECISIONS_MAX = 20;
    private static final Logger LOG = System.getLogger(DecisionLog.class.getName());

    private final String prefix;
    private final Map<String, List<JsonNode>> byKey = new HashMap<>();
    private final StateWriter writer = new StateWriter();

    DecisionLog(String prefix, Map<String, Blob> stored) {
        this.prefix = prefix;
        new StateReader(1, (key, why) -> LOG.log(Level.WARNING, "Skipping stored record ''{0}'': {1}.", key, why))
                .readJson(
                        stored,
                        (key, json) -> byKey.put(
                                key, json.path("decisions").valueStream().toList()));
    }

    List<JsonNode> of(AppId id) {
        return byKey.getOrDefault(prefix + id, List.of());
    }

    void add(AppId id, Instant at, int from, int to, String reason) {
        JsonNode decision = JsonText.object()
                .put("at", Timestamps.print(at))
                .put("from", from)
                .put("to", to)
                .put("reason", reason);
        byKey.put(
                prefix + id,
                Stream.concat(Stream.of(decision), of(id).stream())
                        .limit(DECISIONS_MAX)
                        .toList());
        var json = JsonText.object().put("v", 1);
        json.putArray("decisions").addAll(of(id));
        writer.put(prefix + id, json);
    }

    void remove(AppId id) {
        if (byKey.remove(prefix + id) != null) {
            writer.delete(prefix + id);
        }
    }

    void flush(Turn turn) {
        writer.flush(turn);
    }
}
