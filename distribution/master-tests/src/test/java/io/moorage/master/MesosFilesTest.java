package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endpoints.ProcessLog;
import io.moorage.endpoints.RecordedExchange;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The master's log as a file, and how much it says, beside what a real Mesos answered. */
class MesosFilesTest {
    private static final String FIRST = "The first line of this log.\n";

    @TempDir
    private static Path directory;

    private static ProcessLog log;
    private static RunningMaster master;

    @BeforeAll
    static void start() throws IOException {
        var file = Files.createDirectory(directory.resolve("log")).resolve("master.log");
        Files.writeString(file, FIRST);
        log = ProcessLog.into(file);
        master = new RunningMaster(Master.start(RunningMaster.config(directory.resolve("data"), Map.of()), log));
        master.awaitReady();
    }

    @AfterAll
    static void stop() {
        master.close();
        log.close();
    }

    private static HttpResponse<String> call(String json) {
        return master.send(HttpRequest.newBuilder(master.uri("/api/v1"))
                .header("content-type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "classic-01-master/26-get_files_browse_path_",
                "classic-01-master/27-get_files_browse",
                "classic-01-master/28-get_files_browse_path_nope",
                "classic-01-master/31-get_files_read_path_nope",
                "classic-01-master/35-get_logging_toggle",
                "operator-01-master-gets/05-get_logging_level",
                "operator-01-master-gets/20-list_files",
                "operator-01-master-gets/21-list_files-missing",
                "operator-01-master-gets/23-read_file-missing",
                "operator-01-master-gets/24-set_logging_level"
            })
    void shouldAnswerByteForByteAsRecorded(String name) {
        // given
        var exchange = RecordedExchange.of(name);
        var request = HttpRequest.newBuilder(master.uri(exchange.target()))
                .method(
                        exchange.method(),
                        BodyPublishers.ofString(exchange.request().body()));
        Optional.ofNullable(exchange.request().headers().get("content-type"))
                .ifPresent(type -> request.header("content-type", type));

        // when
        var answer = master.send(request);

        // then
        assertThat(answer.body()).isEqualTo(exchange.response().body());
        assertThat(answer.statusCode()).isEqualTo(exchange.status());
        if (name.contains("24-set")) {
            log.setLevel(0, Duration.ZERO);
        } else {
            assertThat(answer.headers().firstValue("content-type"))
                    .isEqualTo(Optional.ofNullable(exchange.response().headers().get("content-type")));
        }
    }

    @Test
    void shouldShowItsLog() throws IOException {
        // when
        var read = new JsonObject(
                master.get("/files/read?path=/master/log&offset=0&length=10").body());
        var called = new JsonObject(
                call("{\"type\":\"READ_FILE\",\"read_file\":{\"path\":\"/master/log\",\"offset\":4,\"length\":5}}")
                        .body());

        // then
        assertThat(read.getString("data")).isEqualTo(FIRST.substring(0, 10));
        assertThat(new String(
                        Base64.getDecoder()
                                .decode(called.getJsonObject("read_file").getString("data")),
                        StandardCharsets.US_ASCII))
                .isEqualTo(FIRST.substring(4, 9));
        assertThat(called.getJsonObject("read_file").getLong("size")).isGreaterThan(FIRST.length());
        assertThat(master.get("/files/debug").body())
                .isEqualTo("{\"/master/log\":\"%s\"}".formatted(log.file().orElseThrow()));
        for (var path : List.of("/master/log/../../data/audit.log", "/master/log/x", "/master", "//master/./log/..")) {
            assertThat(master.get("/files/read?offset=0&path=" + path).statusCode())
                    .as(path)
                    .isEqualTo(404);
        }
    }

    @Test
    void shouldWriteDownWhoHadItSayMore() throws IOException {
        // when
        var set = call(
                "{\"type\":\"SET_LOGGING_LEVEL\",\"set_logging_level\":{\"level\":1,\"duration\":{\"nanoseconds\":900000000000}}}");
        var level = log.level();
        log.setLevel(0, Duration.ZERO);

        // then
        assertThat(set.statusCode()).as(set.body()).isEqualTo(200);
        assertThat(level).isEqualTo(1);
        assertThat(Files.readString(directory.resolve("data/audit.log"))).contains("SET_LOGGING_LEVEL");
    }
}
