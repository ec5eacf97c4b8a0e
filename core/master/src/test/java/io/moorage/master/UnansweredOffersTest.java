package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Offers of schedulers that return and say nothing of them. */
class UnansweredOffersTest {
    @TempDir
    private Path data;

    @Test
    void shouldRefuseThemForItAndOfferThemToOthers() throws IOException {
        // given two that never answer an offer
        var silent = Map.of("one", new TestFramework("one"), "other", new TestFramework("other"));
        var usual = MasterConfig.Limits.DEFAULT;
        var impatient = new MasterConfig.Limits(
                usual.engine(),
                usual.agentLinks(),
                Duration.ofMillis(500),
                usual.answerTimeout(),
                usual.commitTimeout(),
                usual.eventTurnsMax(),
                usual.eventChangesMax(),
                usual.ring());
        try (var master = RunningMaster.start(
                        RunningMaster.shortTimeouts(data, silent).withLimits(impatient));
                var agent = FakeAgent.registered(master.port(), "host", Resources.of(4, 1_000, 1_000))) {

            // then each has them, though a minute passes until an offer times out
            silent.values().forEach(plugin -> plugin.await(SchedulerEvent.Offers.class));
            for (var id : silent.keySet()) {
                Await.eventually(
                        "the list says so of " + id,
                        () -> master.plugin(id)
                                .getString("reason")
                                .contains(
                                        "left 1 of its offers unanswered for PT1S. The master declined on its behalf"));
                assertThat(master.plugin(id).getString("state")).isEqualTo("RUNNING");
            }
        }
    }
}
