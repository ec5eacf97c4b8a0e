package io.moorage.endpoints.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Switches the logs of this process to JSON lines. */
public final class JsonLogs {
    private static final String ENCODER = "moorage.jsonEncoder";

    private JsonLogs() {}

    /** Applies to the console and to log files that are opened afterwards. */
    public static void enable() {
        var encoder = new JsonLogEncoder();
        context().putObject(ENCODER, encoder);
        context().getLogger(TaskStateLog.class).setLevel(Level.DEBUG);
        context().getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders().forEachRemaining(appender -> {
            if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
                stream.setEncoder(encoder);
            }
        });
        for (var handler : java.util.logging.Logger.getLogger("").getHandlers()) {
            handler.setFormatter(new PluginFormatter());
        }
    }

    /** Returns the encoder for a new log file, if JSON logs are enabled. */
    public static Optional<Encoder<ILoggingEvent>> encoder() {
        return context().getObject(ENCODER) instanceof JsonLogEncoder encoder ? Optional.of(encoder) : Optional.empty();
    }

    private static LoggerContext context() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    /** Formats what plugins log through {@link System.Logger}, which does not pass through Logback. */
    static final class PluginFormatter extends Formatter {
        @Override
        public String format(LogRecord entry) {
            var level = switch (entry.getLevel().getName()) {
                case "SEVERE" -> Level.ERROR;
                case "WARNING" -> Level.WARN;
                case "INFO" -> Level.INFO;
                default -> Level.DEBUG;
            };
            var logger = context().getLogger(String.valueOf(entry.getLoggerName()));
            var event = new LoggingEvent("", logger, level, formatMessage(entry), entry.getThrown(), null);
            return new String(new JsonLogEncoder().encode(event), StandardCharsets.UTF_8);
        }
    }
}
