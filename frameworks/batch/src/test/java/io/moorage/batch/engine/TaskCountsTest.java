package io.moorage.batch.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TaskCountsTest {
    @Test
    void shouldStoreAnExactTotalBeyondTheLimitOfTasks() {
        var counts = new TaskCounts();
        IntStream.rangeClosed(0, TaskCounts.TASKS_MAX).forEach(counts::add);
        counts.add(0);
        var json = JsonNodeFactory.instance.objectNode();

        counts.write(json, "counts");
        var read = new TaskCounts();
        read.read(json.path("counts"));

        assertThat(read.total()).isEqualTo(TaskCounts.TASKS_MAX + 2);
        assertThat(read.of(0)).isEqualTo(2);
        assertThat(read.of(TaskCounts.TASKS_MAX)).isZero();
    }
}
