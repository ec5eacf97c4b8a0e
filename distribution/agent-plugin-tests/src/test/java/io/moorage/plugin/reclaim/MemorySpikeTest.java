package io.moorage.plugin.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.LendingPause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The estimator, the controller and the pause together, with a master that restarts every victim as soon as it fits. */
class MemorySpikeTest {
    private static final List<String> JOBS = List.of("a", "b", "c", "d");

    private final FakeHost host = new FakeHost();
    private final PeakEstimator estimator = new PeakEstimator();
    private final PressureController controller = new PressureController();
    private final LendingPause pause = new LendingPause();
    private final List<String> evicted = new ArrayList<>();
    private final FakeHost.Task service = host.regular("web", 7, 6250).using(0, 400);

    @Test
    void shouldEvictEachVictimOnceAndThenUseWhatIsLeft() {
        run(100);
        assertThat(host.tasks).containsKeys("a", "b", "c", "d");

        for (int second = 0; second < 10; second++) {
            service.memMib += 545;
            run(1);
        }
        run(100);

        assertThat(evicted).hasSizeBetween(3, 4).doesNotHaveDuplicates();
        assertThat(host.tasks).as("the service and one job").hasSize(2);
    }

    @Test
    void shouldNotRestartAVictimUntilTheHostHasMemoryForItOrFiveMinutesHavePassed() {
        run(100);

        host.physicalMib = 4500;
        run(290);
        assertThat(evicted).hasSize(1);
        run(20);
        assertThat(evicted).hasSizeGreaterThan(1);

        host.physicalMib = 16_000;
        run(16);
        assertThat(host.tasks).containsKeys("a", "b", "c", "d");
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            var sample = host.after(1);
            double idleMib = 8000 - 6250 + estimator.estimate(sample).units("mem");
            var evictions = controller.evictions(sample, sample.requested());
            evictions.forEach(one -> evicted.add(one.containerId().value()));
            host.tasks
                    .keySet()
                    .removeIf(id -> evictions.stream()
                            .anyMatch(one -> one.containerId().value().equals(id)));
            if (!pause.observe(sample, evictions)) {
                JOBS.stream()
                        .filter(id -> !host.tasks.containsKey(id) && 1170 * host.tasks.size() <= idleMib)
                        .forEach(id ->
                                host.revocable(id, 0.2, 1170).using(0.2, 1010).aged(5));
            }
        }
    }
}
