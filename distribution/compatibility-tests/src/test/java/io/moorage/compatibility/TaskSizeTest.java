package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskInfo;
import io.moorage.codec.RecordCodec;
import io.moorage.workload.offer.TaskSize;
import org.junit.jupiter.api.Test;

/** The workload library has no codec, so its bound is checked here, on tasks with every field. */
class TaskSizeTest {
    @Test
    void shouldNeverBeBelowTheEncodedSize() {
        var random = new RandomValues();
        var codec = RecordCodec.cbor(TaskInfo.class);
        for (int draw = 0; draw < 200; draw++) {
            var task = ((TaskInfo) random.next(TaskInfo.class))
                    .toBuilder().name("\u20ac".repeat(draw % 2 * draw * 500)).build();
            long encoded = codec.encode(task).length;

            assertThat(RecordCodec.cborSize(task)).isEqualTo(encoded);
            assertThat(TaskSize.of(task)).as("draw %d", draw).isBetween(encoded, 3 * encoded);
        }
    }
}
