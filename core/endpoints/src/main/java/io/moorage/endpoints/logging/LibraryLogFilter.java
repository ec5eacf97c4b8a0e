package io.moorage.endpoints.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Lowers the level of library messages about conditions that heal without an operator, so that ERROR means that someone
 * must act. Such a message is logged as one line, without its stack trace. Installed by Logback's configuration.
 */
public final class LibraryLogFilter extends TurboFilter {
    private static final String LOST_CONNECTION = "Connection reset|Broken pipe|[Cc]onnection (was )?closed|timed out"
            + "|No route to host|ClosedChannelException|HttpClosedException|StreamResetException";

    /** The first match applies. */
    private static final List<Rule> RULES = List.of(
            new Rule("", "OutOfMemoryError|No space left", Level.ERROR),
            // The grid holds only copies. A master restarts a member that fails, and logs its own warning.
            new Rule("com.hazelcast.", "", Level.INFO),
            new Rule("io.moorage.grid.hazelcast.TransportNodeContext", "", Level.INFO),
            // A request reached a Raft server that is starting or stopping, or came from a previous leader.
            new Rule(
                    "org.apache.ratis.",
                    "ServerNotReadyException|AlreadyClosedException|Failed to recognize|appendEntries\\* failed: entry",
                    Level.INFO),
            new Rule(
                    "org.apache.ratis.",
                    "(Failed appendEntries|Failed onNext|runMethod failed).*(Interrupted|RejectedExecution|is already closed)",
                    Level.INFO),
            // The master logs pauses that matter, leader changes and silent masters itself.
            new Rule("org.apache.ratis.util.JvmPauseMonitor", "Detected pause", Level.DEBUG),
            new Rule("org.apache.ratis.", "^Unexpected long sleep|^Follower ", Level.DEBUG),
            new Rule("org.apache.ratis.", "UNAVAILABLE|DEADLINE_EXCEEDED|CANCELLED|^Timed out gracefully", Level.INFO),
            // Adds a stack trace after 5 s. A shorter delay is common on a busy host.
            new Rule("io.vertx.core.impl.BlockedThreadChecker", "^(?!.*Thread blocked)", Level.INFO),
            // Repeats the failure of an unfinished request, such as a tunnel. The request's caller gets that failure
            // too.
            new Rule("io.vertx.core.http.impl.HttpClientRequestImpl", "", Level.DEBUG),
            new Rule("io.vertx.core.net.", LOST_CONNECTION, Level.INFO),
            new Rule("io.vertx.core.http.", LOST_CONNECTION, Level.INFO),
            new Rule("io.vertx.", "^Unhandled exception.*(" + LOST_CONNECTION + ")", Level.INFO),
            new Rule("io.vertx.core.http.", "^Connection evicted", Level.DEBUG),
            // A result arrived after its event loop was shut down.
            new Rule("io.netty.", "event executor terminated|Event loop shut down", Level.DEBUG));

    /** Applies to the loggers with a prefix, if the pattern occurs in the message or the exception. */
    private record Rule(String loggerPrefix, Pattern pattern, Level level) {
        Rule(String loggerPrefix, String pattern, Level level) {
            this(loggerPrefix, Pattern.compile(pattern, Pattern.DOTALL), level);
        }
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if (format == null
                || !level.isGreaterOrEqual(Level.WARN)
                || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            return FilterReply.NEUTRAL;
        }
        var text = text(format, arguments, thrown);
        var lowered = RULES.stream()
                .filter(rule -> logger.getName().startsWith(rule.loggerPrefix())
                        && rule.pattern().matcher(text).find())
                .map(Rule::level)
                .findFirst()
                .orElse(level);
        if (lowered.isGreaterOrEqual(level)) {
            return FilterReply.NEUTRAL;
        }
        // The library's own logger is set to drop these levels.
        logger.getLoggerContext()
                .getLogger("io.moorage.library." + logger.getName())
                .atLevel(org.slf4j.event.Level.valueOf(lowered.toString()))
                .log("{}", text);
        return FilterReply.DENY;
    }

    private static String text(String format, Object @Nullable [] arguments, @Nullable Throwable thrown) {
        var formatted = MessageFormatter.arrayFormat(format, arguments);
        var text = new StringBuilder(String.valueOf(formatted.getMessage()));
        var error = thrown != null ? thrown : formatted.getThrowable();
        if (error != null) {
            text.append(": ").append(error);
            if (error.getCause() != null) {
                text.append(": ").append(error.getCause());
            }
        }
        return text.toString().replaceAll("\\s*\n\\s*", " ");
    }
}
