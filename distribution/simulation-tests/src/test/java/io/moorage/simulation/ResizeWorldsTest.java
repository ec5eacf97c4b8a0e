package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Resizing an app with persistent volumes on the production engines. */
@Tag("simulation")
class ResizeWorldsTest {
    private static final Resources FIRST = Resources.of(1, 128, 64);

    private SimulatedCluster cluster = start(1);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(1, 40));
    }

    /** Each update overrides an unfinished one, and a fault follows within the few steps that a resize takes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldEndWithTheLastSizeOnTheSameVolumes(long seed) {
        cluster = start(seed);
        var random = new Random(seed);
        var volumes = volumes();
        var size = FIRST;

        for (int i = 0; i < 8; i++) {
            // Five CPUs never fit.
            size = Resources.of(
                    1 + random.nextInt(i < 7 ? 5 : 4), 128 * (1 + random.nextInt(4)), 32 * (1 + random.nextInt(5)));
            put(cluster, size);
            cluster.advance(Duration.ofMillis(random.nextInt(1 << random.nextInt(13))));
            var agent = cluster.agents().get(random.nextInt(2));
            switch (random.nextInt(6)) {
                case 0 -> cluster.powerCycleMaster();
                case 1 -> cluster.changeLeader();
                case 2 -> cluster.restartScheduler();
                case 3 -> {
                    agent.kill();
                    agent.start();
                }
                default -> {
                    continue;
                }
            }
            cluster.advance(Duration.ofSeconds(20));
            if (size.units(Resources.CPUS) < 5) {
                assertRuns(size);
            }
        }
        cluster.weather(Duration.ofMinutes(2));

        assertRuns(size);
        assertThat(volumes()).isEqualTo(volumes);
    }

    @Test
    void shouldRestartOneInstanceAtATime() {
        var size = Resources.of(4, 256, 128);
        put(cluster, size);

        for (int i = 0; i < 2_000; i++) {
            cluster.advance(Duration.ofMillis(5));
            assertThat(cluster.tasks()).isNotEmpty();
        }

        assertRuns(size);
    }

    @Test
    void shouldNotStopAnInstanceWhoseVolumeCannotGrow() {
        var tasks = cluster.tasks().stream().map(RunningTask::id).toList();

        put(cluster, Resources.of(2, 128, 20_000));
        cluster.advance(Duration.ofMinutes(5));
        cluster.changeLeader();
        cluster.settle();

        assertThat(cluster.tasks()).extracting(RunningTask::id).isEqualTo(tasks);
        assertRuns(FIRST);
    }

    private void assertRuns(Resources size) {
        cluster.settle();
        for (var agent : cluster.agents()) {
            assertThat(agent.tasks())
                    .extracting(task -> task.info().resources().flattened().scalars())
                    .containsExactly(size);
            assertThat(agent.reserved().flattened()).isEqualTo(size);
        }
    }

    private List<Set<String>> volumes() {
        return cluster.agents().stream()
                .map(agent -> Set.copyOf(agent.volumes()))
                .toList();
    }

    private static void put(SimulatedCluster cluster, Resources size) {
        var answer = cluster.put("/v2/apps/db?force=true", """
            {"cmd":"serve","cpus":%s,"mem":%s,"instances":2,"constraints":[["hostname","UNIQUE"]],
             "container":{"volumes":[{"containerPath":"data","persistent":{"size":%d}}]}}""".formatted(
                        size.units(Resources.CPUS), size.units(Resources.MEM), (int) size.units(Resources.DISK)));
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
    }

    private static SimulatedCluster start(long seed) {
        var started = SimulatedCluster.hosting(new ServiceSchedulerFactory(), seed);
        List.of("a", "b").forEach(started::addAgent);
        started.settle();
        put(started, FIRST);
        started.settle();
        return started;
    }
}
