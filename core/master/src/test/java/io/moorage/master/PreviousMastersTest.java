package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.link.Capabilities;
import io.moorage.link.previous.PreviousMasters;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engines plugin learns whether a master of the previous release can take over. */
class PreviousMastersTest implements SchedulerFactory {
    private static final Set<String> PREVIOUS = Set.of("named-volumes");
    private static final Set<String> DOWN = Set.of();

    private final TestFramework engines = new TestFramework("engines");
    private volatile Set<String> other = Capabilities.MASTER;
    private volatile boolean upgradesDuringCreation;

    @TempDir
    private Path data;

    @Override
    public SchedulerDescription describe() {
        return engines.describe();
    }

    @Override
    public Scheduler create(Start start) {
        if (upgradesDuringCreation && start.config().containsKey("previous_masters")) {
            other = Capabilities.MASTER;
        }
        return engines.create(start);
    }

    @Test
    void shouldCreateTheSchedulerAgainWhenTheReleasesChange() throws IOException {
        upgradesDuringCreation = true;
        try (var running = start()) {
            addOtherMaster(running);
            other = PREVIOUS;

            assertThat(engines.awaitStart().config()).containsEntry("previous_masters", "true");
            assertThat(engines.awaitStart().config()).doesNotContainKey("previous_masters");
        }
    }

    @Test
    void shouldSuspectAMasterThatIsDownUntilAllHaveBeenSeenUpgraded() throws IOException {
        // given a registry as the previous release leaves it
        try (var running = start()) {
            addOtherMaster(running);
            assertThat(settingWith(PREVIOUS)).isTrue();
        }

        // then a master that is down may still run that release
        try (var running = start()) {
            addOtherMaster(running);
            assertThat(settingWith(DOWN)).isTrue();

            // when it returns upgraded, and the plugin updates its framework
            var update = new SchedulerCall.UpdateFramework(
                    new TestFramework("updated").describe().framework());
            engines.answering(delivery ->
                    delivery.event() instanceof SchedulerEvent.Subscribed ? Batch.of(update) : Batch.NOTHING);
            assertThat(settingWith(Capabilities.MASTER)).isFalse();
            Await.until("the update", () -> running.state().encode().contains("\"updated\""));
        }

        // then the next leader suspects only a master that it has seen with that release
        try (var running = start()) {
            addOtherMaster(running);
            assertThat(settingWith(PREVIOUS)).isTrue();
            assertThat(settingWith(DOWN)).isFalse();
        }
    }

    @Test
    void shouldNotSuspectAMasterThatIsDownInANewCluster() {
        assertThat(PreviousMasters.canLead(List.of(DOWN), Optional.empty())).isFalse();
    }

    private RunningMaster start() throws IOException {
        return RunningMaster.start(data, Map.of("engines", this));
    }

    private void addOtherMaster(RunningMaster running) {
        other = Capabilities.MASTER;
        assertThat(awaitSetting()).isFalse();
        running.master.kernel.plugins().host().readOtherMastersFrom(() -> List.of(other));
    }

    private boolean settingWith(Set<String> capabilities) {
        other = capabilities;
        return awaitSetting();
    }

    /** Returns whether the next scheduler gets the setting, once its framework is stored. */
    private boolean awaitSetting() {
        var start = engines.awaitStart();
        engines.await(SchedulerEvent.Subscribed.class);
        return start.config().containsKey("previous_masters");
    }
}
