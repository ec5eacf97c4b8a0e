package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engines plugin learns whether a master of the previous release can take over. */
class PreviousMastersTest implements SchedulerFactory {
    private final TestFramework engines = new TestFramework("engines");
    private final AtomicBoolean previous = new AtomicBoolean(true);

    @Override
    public SchedulerDescription describe() {
        return engines.describe();
    }

    /** The last master is upgraded while the scheduler is being created. */
    @Override
    public Scheduler create(Start start) {
        if (start.config().containsKey("previous_masters")) {
            previous.set(false);
        }
        return engines.create(start);
    }

    @Test
    void shouldCreateTheSchedulerAgainWhenTheReleasesChange(@TempDir Path data) throws IOException {
        try (var running = RunningMaster.start(data, Map.of("engines", this))) {
            assertThat(engines.awaitStart().config()).doesNotContainKey("previous_masters");

            running.master.features.plugins.host().amongPreviousMastersIf(previous::get);

            assertThat(engines.awaitStart().config()).containsEntry("previous_masters", "true");
            assertThat(engines.awaitStart().config()).doesNotContainKey("previous_masters");
        }
    }
}
