package io.moorage.endpoints.logging;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.nio.charset.StandardCharsets;

/** Encodes a log event by a pattern, without request bytes or credentials. */
public final class TextLogEncoder extends PatternLayoutEncoder {
    @Override
    public byte[] encode(ILoggingEvent event) {
        return LogRedaction.apply(getLayout().doLayout(event), event.getThrowableProxy())
                .getBytes(StandardCharsets.UTF_8);
    }
}
