package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.link.ToAgent;
import io.moorage.link.previous.PreviousDefaults;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names and values are those that release 0.5 reads. */
class PreviousDefaultsTest {
    @Test
    void shouldTellEachPartOfThePreviousReleaseThatTeamsAreSeparate(@TempDir Path data) throws IOException {
        var service = new TestFramework("marathon");

        try (var master = RunningMaster.start(data, Map.of("service", service));
                var agent = FakeAgent.dial(master.port(), "host", Resources.of(1, 128, 10))) {
            service.await(SchedulerEvent.Subscribed.class);

            assertThat(agent.await(ToAgent.Leading.class).clusterDefaults()).isEqualTo("0.5");
            assertThat(service.awaitStart().config())
                    .containsEntry("cluster_defaults", "0.5")
                    .containsEntry("release_defaults", "0.4");
            assertThat(new JsonObject(master.get("/moorage/v1/allocator").body()).getMap())
                    .containsEntry("clusterDefaults", "0.5")
                    .containsEntry("defaults", "0.4");
        }
    }

    @ParameterizedTest
    @CsvSource({"0.2, 0.2", "0.3+0.4, 0.3", "0.4, 0.4"})
    void shouldLeaveAPluginHostOfThePreviousReleaseItsOlderDefaults(String recorded, String release) {
        assertThat(PreviousDefaults.pluginSettings(recorded))
                .isEqualTo(Map.of("cluster_defaults", recorded, "release_defaults", release));
    }
}
