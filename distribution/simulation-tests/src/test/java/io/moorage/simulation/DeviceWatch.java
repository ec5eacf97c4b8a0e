package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that the regular tasks of one agent overfill none of its GPUs. */
final class DeviceWatch {
    private DeviceWatch() {}

    /** Returns the most regular tasks that share one GPU. */
    static int check(List<TaskInfo> tasks, int gpus) {
        int most = 0;
        var byDevice = tasks.stream()
                .filter(task -> !task.resources().anyRevocable())
                .collect(Collectors.groupingBy(task -> task.devices()
                        .getOrDefault(Resources.GPUS, task.taskId().value())));
        long occupied = 0;
        for (var sharers : byDevice.values()) {
            long amount = sharers.stream()
                    .mapToLong(task -> task.resources().flattened().thousandths(Resources.GPUS))
                    .sum();
            assertThat(sharers.size() == 1 || amount <= 1000)
                    .as("%s fit one GPU", sharers)
                    .isTrue();
            occupied += Math.ceilDiv(amount, 1000);
            most = Math.max(most, sharers.size());
        }
        assertThat(occupied).as("occupied GPUs").isLessThanOrEqualTo(gpus);
        return most;
    }
}
