package io.moorage.endpoints.logging;

import ch.qos.logback.classic.spi.ThrowableProxy;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Applies redaction to {@code java.util.logging}, which gRPC and plugins use and which bypasses Logback. */
public final class JdkLogs {
    private JdkLogs() {}

    public static void redact() {
        for (var handler : Logger.getLogger("").getHandlers()) {
            if (handler.getFormatter() instanceof SimpleFormatter) {
                handler.setFormatter(new RedactingFormatter());
            }
        }
    }

    static final class RedactingFormatter extends SimpleFormatter {
        @Override
        public String format(LogRecord entry) {
            return LogRedaction.apply(
                    super.format(entry), entry.getThrown() == null ? null : new ThrowableProxy(entry.getThrown()));
        }
    }
}
