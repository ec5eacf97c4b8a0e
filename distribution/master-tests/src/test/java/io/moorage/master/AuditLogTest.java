package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Resources;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** What operators change is written down with how it ended, and goes on after a restart. */
class AuditLogTest {
    @TempDir
    private Path data;

    private static void send(RunningMaster master, String method, String path, String body) {
        master.send(HttpRequest.newBuilder(master.uri("/moorage/v1" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }

    private List<JsonObject> lines() throws IOException {
        try (var lines = Files.lines(data.resolve("audit.log"))) {
            return lines.map(JsonObject::new).toList();
        }
    }

    private static void said(JsonObject line, String method, String path, int status) {
        assertThat(line.getInteger("v")).isEqualTo(1);
        assertThat(line.getInstant("at")).isNotNull();
        assertThat(line.getString("who")).isEqualTo("owner");
        assertThat(line.getString("from")).isEqualTo("127.0.0.1");
        assertThat(line.getString("method")).isEqualTo(method);
        assertThat(line.getString("path")).isEqualTo("/moorage/v1" + path);
        assertThat(line.getInteger("status")).isEqualTo(status);
    }

    @Test
    void shouldWriteDownWhatIsChangedAndWhatIsRefused() throws IOException {
        // given
        try (var master = RunningMaster.start(data, Map.of());
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0))) {
            var drain = "/agents/" + agent.agentId.orElseThrow().value() + "/drain";

            // when
            send(master, "PUT", "/quota/eng", "{\"limits\": {\"cpus\": 3}}");
            send(master, "POST", drain, "{\"markGone\": false}");
            send(master, "POST", "/agents/nobody/gone", "");
            send(master, "POST", "/plugins", "{\"file\": \"none.zip\", \"sha256\": \"0\"}");
            send(master, "PUT", "/weights/eng", "{\"wait\": 1}");
            master.get("/moorage/v1/agents");

            // then each stood there before its answer left
            assertThat(lines()).hasSize(5);
            said(lines().get(0), "PUT", "/quota/eng", 200);
            assertThat(lines().get(0).getJsonObject("asked")).isEqualTo(new JsonObject("{\"limits\": {\"cpus\": 3}}"));
            said(lines().get(1), "POST", drain, 200);
            said(lines().get(2), "POST", "/agents/nobody/gone", 404);
            assertThat(lines().get(2).getString("message")).contains("no such agent");
            assertThat(lines().get(3).getString("path")).isEqualTo("/moorage/v1/plugins");
            assertThat(lines().get(3).getInteger("status")).isGreaterThanOrEqualTo(400);
            assertThat(lines().get(3).getString("message")).isNotEmpty();
            said(lines().get(4), "PUT", "/weights/eng", 400);
            assertThat(lines().get(4).getString("message")).contains("Unknown field 'wait'");
        }

        // when
        try (var master = RunningMaster.start(data, Map.of())) {
            send(master, "DELETE", "/quota/eng", "");

            // then
            assertThat(lines()).hasSize(6);
            said(lines().get(5), "DELETE", "/quota/eng", 200);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT  | /moorage/v1/weights/eng  | {"wait": 1}                                          | 400
            POST | /moorage/v1/no-such-path | {}                                                   | 404
            POST | /moorage/v1/weights      | {}                                                   | 405
            POST | /moorage/v1/logout       | {}                                                   | 409
            POST | /api/v1/scheduler        | {"type": "TEARDOWN", "framework_id": {"value": "x"}} | 400
            """)
    void shouldRejectARequestOnlyOnceItsLineIsWritten(String method, String path, String body, int status)
            throws Exception {
        try (var master = RunningMaster.start(data, Map.of())) {
            // given a writer that is busy
            var resources = (MasterResources)
                    ReflectionSupport.tryToReadFieldValue(Master.class.getDeclaredField("resources"), master.master)
                            .get();
            var busy = new CountDownLatch(1);
            var release = new CountDownLatch(1);
            resources.vertx().createSharedWorkerExecutor("audit-log").executeBlocking(() -> {
                busy.countDown();
                return release.await(1, TimeUnit.MINUTES);
            });
            assertThat(busy.await(1, TimeUnit.MINUTES)).isTrue();

            // when
            var response = RunningMaster.HTTP.sendAsync(
                    HttpRequest.newBuilder(master.uri(path))
                            .header("content-type", "application/json")
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());

            // then
            try {
                assertThatThrownBy(() -> response.get(300, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
            } finally {
                release.countDown();
            }
            assertThat(response.get(1, TimeUnit.MINUTES).statusCode()).isEqualTo(status);
            assertThat(lines()).hasSize(1);
            assertThat(lines().getFirst().getMap())
                    .containsEntry("path", path)
                    .containsEntry("status", status)
                    .containsKey("message");
        }
    }
}
