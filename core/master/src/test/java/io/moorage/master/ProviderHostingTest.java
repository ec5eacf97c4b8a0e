package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.master.zipped.RentingPlugin;
import io.moorage.master.zipped.StuckProvider;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A zipped plugin that calls a zipped node provider through a real master. */
@Tag("system")
class ProviderHostingTest {
    @TempDir
    private Path data;

    @Test
    void shouldLoadANewProviderWithoutARestartAndLimitItsCalls() throws IOException {
        try (var master = start(Set.of(new PluginId("renting")))) {
            assertThat(call(master, "list=1", "ProviderFailed")).contains("REJECTED", "no node provider 'stuck'");

            PluginZips.of("another-id", StuckProvider.class).writeTo(data.resolve("node-providers/stuck.zip"));
            assertThat(master.get("/moorage/v1/plugins").body()).doesNotContain("another-id");

            assertThat(call(master, "list=1", "ProviderResponded"))
                    .containsPattern("id=only, providerId=[0-9a-f]{16},");
            assertThat(master.plugin("another-id").getString("state")).isEqualTo("RUNNING");

            var calls = "delete=only&".repeat(IoCall.CallProvider.IN_FLIGHT_MAX + 1);
            assertThat(call(master, calls, "THROTTLED")).containsOnlyOnce("THROTTLED");
        }
    }

    @Test
    void shouldRejectTheCallsOfAnUntrustedPlugin() throws IOException {
        PluginZips.of("stuck", StuckProvider.class).writeTo(data.resolve("node-providers/stuck.zip"));
        try (var master = start(Set.of())) {
            assertThat(call(master, "list=1", "Provider")).contains("REJECTED", "--trust renting");
        }
    }

    private RunningMaster start(Set<PluginId> trusted) throws IOException {
        PluginZips.of("renting", RentingPlugin.class).writeTo(data.resolve("plugins/renting.zip"));
        var settings = trusted.stream().collect(Collectors.toMap(id -> "trust", PluginId::value));
        return RunningMaster.start(RunningMaster.config(data, Map.of()).withSettings(settings));
    }

    private static String call(RunningMaster master, String query, String awaited) {
        assertThat(master.get("/renting?provider=stuck&" + query).statusCode()).isEqualTo(200);
        return Await.until(
                "the call has a result", () -> master.get("/renting").body(), body -> body.contains(awaited));
    }
}
