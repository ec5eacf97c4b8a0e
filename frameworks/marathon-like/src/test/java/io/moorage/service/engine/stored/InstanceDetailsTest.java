package io.moorage.service.engine.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InstanceDetailsTest {
    @Test
    void shouldBeHealthyOnlyIfEveryLiveContainerPassesItsCheck() {
        var passing = checked(TaskState.TASK_RUNNING, Optional.of(true));
        var pending = checked(TaskState.TASK_RUNNING, Optional.empty());
        assertThat(health(passing, passing)).contains(true);
        assertThat(health(passing, pending)).isEmpty();
        assertThat(health(pending, checked(TaskState.TASK_RUNNING, Optional.of(false))))
                .contains(false);
        assertThat(health(passing, checked(TaskState.TASK_FINISHED, Optional.of(false))))
                .contains(true);
    }

    private static ContainerState checked(TaskState state, Optional<Boolean> healthy) {
        return new ContainerState(new TaskId("t"), "c", state, true, healthy, Instant.EPOCH);
    }

    private static Optional<Boolean> health(ContainerState... containers) {
        return new InstanceDetails(
                        List.of(containers),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        false,
                        Optional.empty(),
                        0,
                        Map.of())
                .healthy();
    }
}
