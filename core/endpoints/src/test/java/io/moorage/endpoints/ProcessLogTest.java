package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.moorage.testing.Await;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class ProcessLogTest {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLogTest.class);

    @TempDir
    private Path directory;

    @Test
    void shouldWriteWhatIsLoggedIntoItsFileWhileItIsOpen() throws IOException {
        // given
        var file = directory.resolve("log/master.log");

        // when
        try (var log = ProcessLog.into(file)) {
            assertThat(log.file()).contains(file.toAbsolutePath());
            LOG.warn("Said while it is open.");
        }
        LOG.warn("Said after it.");

        // then
        assertThat(Files.readString(file))
                .contains("WARN  ProcessLogTest Said while it is open.")
                .doesNotContain("after");
    }

    @Test
    void shouldKeepInputAndCredentialsOutOfTheLog() throws IOException {
        // given
        var file = directory.resolve("master.log");
        List<ThrowingCallable> parsers = List.of(
                () -> new JsonObject("{\"value\": hunter2}"),
                () -> new QueryStringDecoder("/path?a=hunter2%zz").parameters(),
                () -> URI.create("http://host/hunter2 x"),
                () -> HttpVersion.valueOf("hunter2"));

        // when
        try (var log = ProcessLog.into(file)) {
            parsers.forEach(parser -> LOG.warn("Failed.", new IOException(catchThrowable(parser))));
            LOG.warn("not an SSL/TLS record: 68756e74657232");
            LOG.warn("Failed to parse body into JSON: syntax error at line 1 near: hunter2}");
            LOG.warn("Got moor1.id.hunter2, moorowner1.17.hunter2 and moor-join-1.e30.hunter2.");
            LOG.warn("Got moor-master-1.e30.hunter2 and moor-ingress-1.e30.hunter2.");
            LOG.warn("Authorization: Basic hunter2 for https://ann:hunter2@host/x?a=1&access_token=hunter2&b=2");
            LOG.warn("Kept.", new IOException("No space left on device"));
        }

        // then
        assertThat(Files.readString(file))
                .doesNotContainIgnoringCase("hunter2")
                .doesNotContain("68756e74657232")
                .contains("JsonParseException", "@host/x?a=1&access_token=[redacted]&b=2", "No space left on device");
    }

    @Test
    void shouldKeepNewAndExistingFilesFromOtherUsers() throws IOException {
        // given
        var files = List.of(directory.resolve("old.log"), directory.resolve("old.log.1"), directory.resolve("new.log"));
        for (var old : files.subList(0, 2)) {
            Files.setPosixFilePermissions(Files.createFile(old), PosixFilePermissions.fromString("rw-r--r--"));
        }

        // when
        ProcessLog.into(files.getFirst()).close();
        ProcessLog.into(files.getLast()).close();

        // then
        for (var file : files) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .endsWith("---");
        }
    }

    @Test
    void shouldSayMoreForAWhile() {
        try (var log = ProcessLog.unwritten()) {
            // given
            boolean before = LOG.isTraceEnabled();
            assertThat(log.level()).isZero();

            // when
            log.setLevel(2, Duration.ofDays(1));

            // then
            assertThat(log.level()).isEqualTo(2);
            assertThat(LOG.isTraceEnabled()).isTrue();

            // when
            log.setLevel(1, Duration.ZERO);

            // then
            Await.until("the level is reset", log::level, level -> level == 0);
            assertThat(LOG.isTraceEnabled()).isEqualTo(before);
        }
    }
}
