package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.master.plugins.allocator.ChosenAllocator;
import io.moorage.master.zipped.AnyAllocator;
import io.moorage.master.zipped.GreetingPlugin;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings of schedulers and allocators, from the configuration and from the API. */
@Tag("system")
class PluginSettingsTest {
    private static final String RESTART = "/greeting/restart";

    @TempDir
    private Path data;

    private MasterConfig config() throws IOException {
        var settings = Map.of(new PluginId("greeting"), Map.of("times", "2"));
        return RunningMaster.config(data, Map.of())
                .withPlugins(new MasterConfig.Plugins(List.of(data.resolve("bundled")), Map.of(), settings));
    }

    private Path zip(String file) throws IOException {
        return PluginZips.of("greeting", GreetingPlugin.class)
                .with("classes/file.txt", file)
                .writeTo(data.resolve(file));
    }

    private static String post(RunningMaster master, String path, JsonObject body) {
        var response = master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/plugins" + path))
                .POST(HttpRequest.BodyPublishers.ofString(body.encode())));
        return response.statusCode() + " " + response.body();
    }

    private static JsonObject set(String key, @Nullable Object value) {
        return new JsonObject().put("settings", new JsonObject().put(key, value));
    }

    @Test
    void shouldKeepValidSettingsThroughRestartsAndUpgrades() throws IOException {
        zip("bundled/greeting.zip");
        try (var master = RunningMaster.start(config())) {
            assertThat(master.get("/greeting").body()).isEqualTo("hellohello 2");

            assertThat(post(master, RESTART, set("times", "3"))).startsWith("200");
            assertThat(post(master, RESTART, set("times", "4"))).contains("from 1 to 3", "still running");
            assertThat(post(master, RESTART, set("tims", "1"))).contains("Unknown setting 'tims'");
            assertThat(post(master, RESTART, set("times", 1))).startsWith("400");
        }
        try (var master = RunningMaster.start(config())) {
            assertThat(master.get("/greeting").body()).isEqualTo("hellohellohello 3");

            var sha256 = PluginInstallTest.sha256(zip("plugins/new.zip"));
            assertThat(post(master, "", set("word", "a").put("file", "new.zip").put("sha256", sha256)))
                    .startsWith("200");
            assertThat(master.get("/greeting").body()).isEqualTo("aaa 3");

            assertThat(post(master, RESTART, set("times", null))).startsWith("200");
            assertThat(master.get("/greeting").body()).isEqualTo("aa 2");

            assertThat(PluginInstallTest.remove(master, "greeting").statusCode())
                    .isEqualTo(200);
            Await.eventually(
                    "the bundled plugin is back",
                    () -> master.get("/greeting").body().equals("hellohello 2"));
        }
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldPassSettingsToAPluginProcess() throws IOException {
        zip("bundled/greeting.zip");
        try (var master = RunningMaster.start(config())) {
            assertThat(post(master, RESTART, set("word", "é\n").put("out_of_process", true)))
                    .startsWith("200");
            assertThat(post(master, RESTART, set("times", "4"))).contains("from 1 to 3");
            assertThat(master.get("/greeting").body()).isEqualTo("é\né\n 2");
        }
    }

    @Test
    void shouldValidateTheSettingsOfAnAllocator() throws IOException {
        PluginZips.of("greeting", AnyAllocator.class)
                .allocating()
                .with("classes/mode.txt", "well")
                .writeTo(data.resolve("plugins/a.zip"));
        try (var master = RunningMaster.start(config().withAllocator(Optional.of(ChosenAllocator.parse("greeting"))))) {
            Await.eventually(
                    "the setting is rejected",
                    () -> master.plugin("greeting").getString("reason").contains("Unknown setting 'times'"));
        }
    }
}
