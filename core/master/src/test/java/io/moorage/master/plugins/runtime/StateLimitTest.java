package io.moorage.master.plugins.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Put;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StateLimitTest {
    @Test
    void shouldRejectOnlyGrowingBatchesAtTwiceTheLimit() {
        var limit = new StateLimit(1_000);
        var value = Blob.utf8("value");
        var stored = Map.of("a", value);

        assertThat(limit.rejection(Batch.of(new Put("b", value)), stored, 1_999))
                .isEmpty();
        assertThat(limit.rejection(Batch.of(new Put("b", value)), stored, 2_000))
                .isPresent();
        assertThat(limit.rejection(Batch.of(new Put("a", value)), stored, 2_000))
                .isEmpty();
        assertThat(limit.rejection(Batch.of(new Put("b", value), new Delete("a")), stored, 2_000))
                .isEmpty();
    }
}
