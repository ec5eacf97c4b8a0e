package io.moorage.master.events;

import io.moorage.engine.notice.ChangeText;
import io.moorage.master.server.HiddenValues;
import io.moorage.workload.json.JsonText;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Renders the turns of one stream.
 *
 * @param wording is present if the reader wants a description of each change
 */
record EventText(boolean hidesValues, Optional<Supplier<ChangeText>> wording) {
    Buffer of(EventRing.Entry entry) {
        var buffer =
                wording.map(words -> entry.buffer(notices(entry, words.get()))).orElseGet(entry::buffer);
        return hidesValues ? Buffer.buffer(HiddenValues.in(buffer.getBytes())) : buffer;
    }

    private static String notices(EventRing.Entry entry, ChangeText words) {
        var all = JsonText.object().arrayNode();
        for (var change : entry.changes()) {
            var own = all.addArray();
            words.describe(change)
                    .forEach(notice -> own.addObject()
                            .put("status", notice.warning() ? "warning" : "info")
                            .put("message", notice.message())
                            .putObject("subject")
                            .put("type", notice.subject().type().label())
                            .put("id", notice.subject().id()));
        }
        return ",\"notices\":" + JsonText.print(all);
    }
}
