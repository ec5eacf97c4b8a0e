package io.moorage.endpoints;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import io.moorage.endpoints.logging.JdkLogs;
import io.moorage.endpoints.logging.JsonLogs;
import io.moorage.endpoints.logging.LogFiles;
import io.moorage.endpoints.logging.TextLogEncoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * What this process logs, as a file that operators may read over HTTP: 16 MB at most, and up to three before it ({@code NAME.1} is the newest). Its level is
 * Mesos': 0 says what is configured, 1 more, 2 and above all there is; what was raised falls back after a while. May be used from any thread.
 */
public final class ProcessLog implements AutoCloseable {
    private static final long BYTES_MAX = 16L * 1024 * 1024;
    private static final int FILES_BEFORE_MAX = 3;
    private static final String OURS = "io.moorage";

    private final Optional<Path> file;
    private final Runnable end;
    private final Runnable reset;
    private int level;
    private long changes;

    private ProcessLog(Optional<Path> file, Runnable end) {
        var configured = ours().getLevel();
        this.file = file;
        this.end = end;
        this.reset = () -> ours().setLevel(configured);
    }

    /** One that is no file; it has a level all the same. */
    public static ProcessLog unwritten() {
        return new ProcessLog(Optional.empty(), () -> {});
    }

    /**
     * Writes from now on also to that file, after what is in it.
     *
     * @throws IOException with a sentence if that cannot be
     */
    public static ProcessLog into(Path file) throws IOException {
        var path = file.toAbsolutePath();
        Files.createDirectories(path.getParent());
        if (!Files.isWritable(path.getParent()) || (Files.exists(path) && !Files.isWritable(path))) {
            throw new IOException(
                    "Cannot write to log file '%s'. Grant the process write permission, or use another directory."
                            .formatted(path));
        }
        JdkLogs.redact();
        var appender = appender(context(), path.toString());
        return new ProcessLog(Optional.of(path), () -> {
            context().getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(appender);
            appender.stop();
        });
    }

    private static LoggerContext context() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    private static Logger ours() {
        return context().getLogger(OURS);
    }

    private static RollingFileAppender<ILoggingEvent> appender(LoggerContext context, String path) {
        var appender = new RollingFileAppender<ILoggingEvent>() {
            @Override
            public void openFile(String name) throws IOException {
                LogFiles.createPrivate(Path.of(name));
                super.openFile(name);
            }
        };
        appender.setContext(context);
        appender.setName(path);
        appender.setFile(path);
        var rolling = new FixedWindowRollingPolicy();
        rolling.setContext(context);
        rolling.setParent(appender);
        rolling.setFileNamePattern(path.replace("%", "\\%") + ".%i");
        rolling.setMinIndex(1);
        rolling.setMaxIndex(FILES_BEFORE_MAX);
        rolling.start();
        var trigger = new SizeBasedTriggeringPolicy<ILoggingEvent>();
        trigger.setContext(context);
        trigger.setMaxFileSize(new FileSize(BYTES_MAX));
        trigger.start();
        var encoder = new TextLogEncoder();
        encoder.setContext(context);
        encoder.setPattern("%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} %msg%n");
        encoder.start();
        appender.setRollingPolicy(rolling);
        appender.setTriggeringPolicy(trigger);
        appender.setEncoder(JsonLogs.encoder().orElse(encoder));
        appender.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
        return appender;
    }

    /** The newest part. */
    public Optional<Path> file() {
        return file;
    }

    public synchronized int level() {
        return level;
    }

    /** Until the time is over, or somebody sets another. */
    public synchronized void setLevel(int other, Duration duration) {
        level = Math.max(0, other);
        long change = ++changes;
        if (level == 0) {
            reset.run();
        } else {
            ours().setLevel(level == 1 ? Level.DEBUG : Level.TRACE);
            var later = CompletableFuture.delayedExecutor(duration.toMillis(), TimeUnit.MILLISECONDS);
            later.execute(() -> fallBack(change));
        }
    }

    private synchronized void fallBack(long change) {
        if (change == changes) {
            setLevel(0, Duration.ZERO);
        }
    }

    /** Ends the file; the process logs on. */
    @Override
    public void close() {
        setLevel(0, Duration.ZERO);
        end.run();
    }
}
