package io.moorage.master.measurements;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UsageTableTest {
    private static final TaskKey TASK = new TaskKey(new FrameworkId("f"), new TaskId("a"));
    private static final TaskUsage USAGE = new TaskUsage(TASK, 0.5, 1024);
    private static final ToMaster.UsageReport REPORT = new ToMaster.UsageReport(Duration.ofSeconds(5), List.of(USAGE));

    private Instant now = Instant.EPOCH;
    private final UsageTable table = new UsageTable(() -> now);

    @Test
    void shouldKeepAMeasurementUntilTheNextIsOverdue() {
        table.record(Set.of(TASK), REPORT);

        now = now.plusSeconds(24);
        table.expire();
        assertThat(table.find(TASK).map(UsageTable.Sample::usage)).contains(USAGE);
        now = now.plusSeconds(1);
        assertThat(table.find(TASK)).isEmpty();
    }

    @Test
    void shouldIgnoreATaskOfAnotherAgent() {
        table.record(Set.of(), REPORT);

        assertThat(table.find(TASK)).isEmpty();
    }
}
