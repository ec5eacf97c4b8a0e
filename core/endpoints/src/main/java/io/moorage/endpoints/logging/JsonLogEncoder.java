package io.moorage.endpoints.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/** Encodes a log event as one line of JSON. Logback's own JSON encoder cannot put IDs in top-level fields. */
final class JsonLogEncoder extends EncoderBase<ILoggingEvent> {
    /** Messages quote IDs by convention, including those of the engines, which cannot call a logger. */
    private static final Pattern QUOTED_ID =
            Pattern.compile("(?i)\\b(task|agent|framework|executor|container|plugin) '(\\w[^']*)'");

    @Override
    public byte[] encode(ILoggingEvent event) {
        var message = LogRedaction.apply(String.valueOf(event.getFormattedMessage()), event.getThrowableProxy());
        var json = new JsonObject()
                .put("time", event.getInstant().toString())
                .put("level", event.getLevel().toString())
                .put("logger", event.getLoggerName())
                .put("thread", event.getThreadName())
                .put("message", message);
        var fields = json.getMap();
        if (event.getKeyValuePairs() == null) {
            QUOTED_ID
                    .matcher(message)
                    .results()
                    .forEach(id -> fields.putIfAbsent(id.group(1).toLowerCase(Locale.ROOT) + "_id", id.group(2)));
        } else {
            event.getKeyValuePairs().stream()
                    .filter(pair -> !"".equals(pair.value))
                    .forEach(pair -> fields.putIfAbsent(pair.key, LogRedaction.apply(String.valueOf(pair.value))));
        }
        if (event.getThrowableProxy() != null) {
            json.put(
                    "exception",
                    LogRedaction.apply(
                            ThrowableProxyUtil.asString(event.getThrowableProxy()), event.getThrowableProxy()));
        }
        return (json.encode() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
