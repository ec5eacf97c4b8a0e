package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.master.zipped.TrimmingPlugin;
import io.moorage.testing.Await;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("sets a system property")
class FullStateTest {
    private static final String LIMIT = "moorage.state.maxBytes";

    private final TestFramework notes = new TestFramework("notes", "/notes").answering(delivery -> {
        if (!(delivery.event() instanceof SchedulerEvent.Requested requested)) {
            return Batch.NOTHING;
        }
        var request = requested.request();
        var response = TestFramework.respond(requested, 200, "{}");
        return switch (request.method()) {
            case "PUT" -> Batch.of(new SchedulerCall.Put(request.path(), request.body()), response);
            case "DELETE" -> Batch.of(new SchedulerCall.Delete(request.path()), response);
            default -> Batch.of(response);
        };
    });

    @AfterEach
    void clearLimit() {
        System.clearProperty(LIMIT);
    }

    @Test
    void shouldRejectGrowthAcrossARestartUntilSomethingIsDeleted(@TempDir Path data) throws IOException {
        // given: overwriting does not count twice
        System.setProperty(LIMIT, "2000");
        try (var master = RunningMaster.start(data, Map.of("notes", notes))) {
            for (var name : new String[] {"a", "a", "a", "b"}) {
                assertThat(send(master, "PUT", name).statusCode()).isEqualTo(200);
            }
        }
        try (var master = RunningMaster.start(data, Map.of("notes", notes))) {
            // when
            var rejected = send(master, "PUT", "c");

            // then
            assertThat(rejected.statusCode()).isEqualTo(507);
            assertThat(rejected.body()).contains("state is full", "-Xmx");
            assertThat(master.get("/notes/a").statusCode()).isEqualTo(200);
            assertThat(send(master, "POST", "delete").statusCode()).isEqualTo(200);
            assertThat(send(master, "DELETE", "a").statusCode()).isEqualTo(200);
            assertThat(send(master, "PUT", "c").statusCode()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("system")
    void shouldLetASchedulerTrimItsHistoryAndAcceptRequests(boolean installed, @TempDir Path data) throws IOException {
        if (installed) {
            PluginZips.of("notes", TrimmingPlugin.class).writeTo(data.resolve("plugins/notes.zip"));
        }
        System.setProperty(LIMIT, "2500");
        try (var master = RunningMaster.start(data, installed ? Map.of() : Map.of("notes", new TrimmingPlugin()))) {
            Await.eventually(
                    "it runs", () -> master.plugin("notes").getString("state").equals("RUNNING"));
            // The history makes room for the third note.
            for (var name : new String[] {"history", "a", "b", "c"}) {
                assertThat(send(master, "PUT", name).statusCode()).isEqualTo(200);
            }

            assertThat(send(master, "PUT", "d").statusCode()).isEqualTo(507);
            assertThat(send(master, "PATCH", "a").statusCode()).isEqualTo(200);
        }
    }

    private static HttpResponse<String> send(RunningMaster master, String method, String name) {
        return master.send(HttpRequest.newBuilder(master.uri("/notes/" + name))
                .method(method, HttpRequest.BodyPublishers.ofString("x".repeat(1_000))));
    }
}
