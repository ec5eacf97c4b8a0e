package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.batch.model.JobLimits;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LiveTaskReserveTest {
    private final BatchHost batch = new BatchHost(1);

    @Test
    void shouldStartASmallTenantsTasksWhileAnotherHoldsTheLimit() {
        batch.world().addAgent("a1", 1000, 1_000_000, Map.of());
        submit("red-1", "red", JobLimits.LIVE_MAX);
        submit("red-2", "red/sub", 10);
        submit("blue", "blue", 400);

        assertThat(batch.live("red-1")).hasSize(JobLimits.LIVE_MAX);
        assertThat(batch.live("red-2")).isEmpty();
        assertThat(batch.live("blue")).hasSize(JobLimits.LIVE_MAX / 20);
    }

    private void submit(String id, String role, int tasks) {
        batch.submit("{'id':'%s','role':'%s','command':'run','array':%d,'concurrency':%3$d,'cpus':0.01,'mem':1}"
                .formatted(id, role, tasks));
        for (int round = 0; round < 60; round++) {
            batch.offer();
        }
    }
}
