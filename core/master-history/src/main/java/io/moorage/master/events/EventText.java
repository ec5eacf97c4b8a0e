package io.moorage.master.events;

import io.moorage.master.server.HiddenValues;
import io.moorage.workload.json.JsonText;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.Optional;

/**
 * Renders the turns of one stream.
 *
 * @param notices is present if the reader wants sentences
 */
record EventText(boolean hidesValues, EventRing ring, Optional<TurnNotices> notices) {
    Buffer of(EventRing.Entry entry) {
        var buffer = notices.map(words -> entry.buffer(field(entry, words))).orElseGet(entry::buffer);
        return hidesValues ? Buffer.buffer(HiddenValues.in(buffer.getBytes())) : buffer;
    }

    private String field(EventRing.Entry entry, TurnNotices words) {
        var time = ring.timeOf(entry.sequence().turn(), Instant.now());
        var all = JsonText.object().arrayNode();
        for (var notice : words.of(entry.changes())) {
            all.addObject()
                    .put("at", time.at().toString())
                    .put("estimated", time.estimated())
                    .put("status", notice.warning() ? "warning" : "info")
                    .put("message", notice.message())
                    .putObject("subject")
                    .put("type", notice.subject().type().label())
                    .put("id", notice.subject().id());
        }
        return ",\"notices\":" + JsonText.print(all);
    }
}
