package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.zipped.BurningPlugin;
import io.moorage.master.zipped.KeepingPlugin;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plugins in processes that the master starts and supervises. */
@Tag("system")
class OutOfProcessTest {
    @TempDir
    private Path data;

    private static HttpResponse<String> restart(RunningMaster master, String id, String body) {
        return master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/plugins/%s/restart".formatted(id)))
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private static void move(RunningMaster master, String id, boolean outOfProcess) {
        var moved = restart(master, id, "{\"out_of_process\": %b}".formatted(outOfProcess));
        assertThat(moved.statusCode()).as(moved.body()).isEqualTo(200);
        assertThat(new JsonObject(moved.body()).getBoolean("out_of_process")).isEqualTo(outOfProcess);
    }

    /** The process that the master started for it, which is ours to kill. */
    private static ProcessHandle process(RunningMaster master, String id) {
        var place = master.plugin(id).getString("place");
        assertThat(place).matches("process [0-9]+");
        return ProcessHandle.current()
                .children()
                .filter(child -> place.equals("process " + child.pid()))
                .findFirst()
                .orElseThrow();
    }

    private static String awaitAnswer(RunningMaster master, String path) {
        Await.eventually(
                "it answers", Duration.ofSeconds(90), () -> master.get(path).statusCode() == 200);
        return master.get(path).body();
    }

    /** A master with the bundled plugin 'keeping'. */
    private MasterConfig config() throws IOException {
        PluginZips.of("keeping", KeepingPlugin.class).version("1.0.0").writeTo(data.resolve("bundled/keeping.zip"));
        return RunningMaster.config(data, Map.of())
                .withPlugins(new MasterConfig.Plugins(List.of(data.resolve("bundled")), Map.of(), Map.of()));
    }

    private RunningMaster startWithBurning() throws IOException {
        PluginZips.of("burning", BurningPlugin.class).writeTo(data.resolve("plugins/burning.zip"));
        var master = RunningMaster.start(config());
        awaitAnswer(master, "/burning");
        return master;
    }

    @Test
    void shouldMoveABundledPluginOutAndBackWithAllThatItKeeps() throws IOException {
        try (var master = RunningMaster.start(config())) {
            assertThat(master.get("/keeping?put=a").statusCode()).isEqualTo(200);
            assertThat(master.plugin("keeping").getString("place")).isEqualTo("master");
            var framework = master.framework("keeping").getString("id");

            move(master, "keeping", true);
            var process = process(master, "keeping");
            assertThat(master.get("/keeping?put=b").statusCode()).isEqualTo(200);
            move(master, "keeping", false);

            assertThat(master.get("/keeping").body()).isEqualTo("1.0.0 has [a, b]");
            assertThat(master.framework("keeping").getString("id")).isEqualTo(framework);
            Await.eventually("its process has ended", () -> !process.isAlive());
        }
    }

    @Test
    void shouldRestartAKilledProcessAndEndItWithTheMaster() throws IOException {
        ProcessHandle second;
        PluginZips.of("keeping", KeepingPlugin.class).version("2.0.0").writeTo(data.resolve("plugins/keeping.zip"));
        try (var master = RunningMaster.start(data, Map.of())) {
            awaitAnswer(master, "/keeping?put=a");
            var first = process(master, "keeping");

            assertThat(first.destroyForcibly()).isTrue();

            awaitStop(master, "keeping", "exited with status 137");
            assertThat(awaitAnswer(master, "/keeping")).isEqualTo("2.0.0 has [a]");
            second = process(master, "keeping");
            assertThat(restart(master, "keeping", "{\"out_of_process\": false}").body())
                    .contains("only bundled plugins run there");
        }
        Await.eventually("its process ends with the master", () -> !second.isAlive());
    }

    @Test
    void shouldLimitTheHeapAndShowALeakAsOutOfMemory() throws IOException {
        try (var master = startWithBurning()) {
            assertThat(Integer.parseInt(master.get("/burning").body())).isBetween(200, 256);
            assertThat(restart(master, "burning", "{\"settings\": {\"max-heap\": \"much\"}}")
                            .body())
                    .contains("Setting 'max-heap' is invalid", "still running");
            assertThat(restart(master, "burning", "{\"settings\": {\"max-heap\": \"64MiB\"}}")
                            .statusCode())
                    .isEqualTo(200);

            assertThat(master.get("/burning/leak").statusCode()).isIn(500, 503);

            assertThat(master.get("/keeping").statusCode()).isEqualTo(200);
            awaitStop(master, "burning", "ran out of memory");
            assertThat(Integer.parseInt(awaitAnswer(master, "/burning"))).isBetween(50, 64);
            assertThat(master.plugin("burning").getString("reason")).contains("64 MiB", "--set max-heap=128MiB");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spin", "block"})
    void shouldRestartAStuckPluginOnTime(String how) throws IOException {
        try (var master = startWithBurning()) {
            var stuck = process(master, "burning");
            long start = System.nanoTime();

            // Being stopped answers the request, unless the request's own timeout comes first.
            assertThat(master.get("/burning/" + how).statusCode()).isIn(503, 504);

            awaitStop(master, "burning", "A callback has not returned within");
            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .isBetween(Duration.ofSeconds(5), Duration.ofSeconds(20));
            assertThat(master.get("/keeping").statusCode()).isEqualTo(200);
            awaitAnswer(master, "/burning");
            Await.eventually("the stuck process has ended", () -> !stuck.isAlive());
            assertThat(master.plugin("burning").getString("reason")).contains("has not returned within");
        }
    }

    @Test
    void shouldCountAnExceptionInARequestAsAnError() throws IOException {
        try (var master = startWithBurning()) {
            assertThat(master.get("/burning/throw").statusCode()).isEqualTo(500);

            assertThat(master.plugin("burning").getInteger("errors")).isEqualTo(1);
            Await.eventually(
                    "its log has the exception",
                    () -> Files.readString(data.resolve("plugin-logs/burning.log"))
                            .contains("on purpose"));
        }
    }

    @Test
    void shouldKeepAPluginRemovedWhenAnotherMasterWithItsZipTakesOver() throws IOException {
        try (var masters = new SeveralMasters(data, address -> Map.of(), config -> config)) {
            var first = masters.leader();
            var zip = PluginZips.of("keeping", KeepingPlugin.class).version("1.0.0");
            assertThat(PluginInstallTest.install(masters.at(first), zip.writeTo(zipOn(first.port())))
                            .statusCode())
                    .isEqualTo(200);
            for (var standby : masters.standbys()) {
                zip.writeTo(zipOn(standby.port()));
            }
            var process = process(masters.at(first), "keeping");
            assertThat(PluginInstallTest.remove(masters.at(first), "keeping").statusCode())
                    .isEqualTo(200);
            Await.eventually("its process has ended", () -> !process.isAlive());

            masters.end(first);

            var next = masters.leader();
            var leader = masters.at(next);
            Await.eventually(
                    "the zip is listed",
                    () -> leader.get("/moorage/v1/plugins").body().contains("was removed"));
            assertThat(leader.get("/keeping").statusCode()).isEqualTo(404);
            assertThat(PluginInstallTest.remove(leader, "keeping").statusCode()).isEqualTo(200);
            assertThat(zipOn(next.port())).doesNotExist();

            // It can be installed again, and its process ends when its master loses the majority.
            assertThat(PluginInstallTest.install(leader, zip.writeTo(zipOn(next.port())))
                            .statusCode())
                    .isEqualTo(200);
            var again = process(leader, "keeping");
            masters.standbys().forEach(masters::end);
            Await.eventually("its process has ended", () -> !again.isAlive());
        }
    }

    private Path zipOn(int port) {
        return data.resolve("m" + port).resolve("plugins/keeping.zip");
    }

    private static void awaitStop(RunningMaster master, String id, String cause) {
        Await.until(
                "the stop is listed",
                () -> master.plugin(id).getJsonArray("stops").encode(),
                stops -> stops.contains(cause));
    }
}
