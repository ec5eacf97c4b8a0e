package io.moorage.endpoints.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryLogFilterTest {
    @ParameterizedTest
    @CsvSource({
        "com.hazelcast.internal.partition.impl.MigrationManager, Still have pending migration tasks, x, INFO",
        "com.hazelcast.instance.impl.Node, Failed, java.lang.OutOfMemoryError, ERROR",
        "io.moorage.grid.hazelcast.TransportNodeContext$1, Could not join cluster, x, INFO",
        "org.apache.ratis.server.RaftServer$Division, Failed appendEntries*, ServerNotReadyException: CLOSING, INFO",
        "org.apache.ratis.server.RaftServer$Division, Failed appendEntries*, Input/output error, ERROR",
        "org.apache.ratis.server.raftlog.RaftLog, Failed to write log entry, No space left on device, ERROR",
        "io.vertx.core.net.impl.ConnectionBase, Connection reset, x, INFO",
        "io.vertx.core.impl.ContextImpl, Unhandled exception, Connection was closed, INFO",
        "io.vertx.core.impl.ContextImpl, Unhandled exception, NullPointerException, ERROR",
        "io.moorage.master.Master, Cannot write, Connection reset, ERROR"
    })
    void shouldLowerOnlyErrorsThatHealByThemselves(String logger, String message, String cause, String level) {
        var context = new LoggerContext();
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        context.getLogger("ROOT").addAppender(logged);
        context.addTurboFilter(new LibraryLogFilter());

        context.getLogger(logger).error("{}", message, new IOException(cause));

        assertThat(logged.list).singleElement().satisfies(event -> {
            assertThat(event.getLevel()).hasToString(level);
            assertThat(event.getFormattedMessage()).startsWith(message);
        });
    }
}
