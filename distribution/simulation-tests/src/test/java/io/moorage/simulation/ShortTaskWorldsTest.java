package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.engine.change.LiveChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Arrays of tasks that exit at once, whose start and exit the agents report together. */
@Tag("simulation")
class ShortTaskWorldsTest {
    private static final int TASKS = 60;

    @Test
    void shouldReportEveryStartButNotWaitForItsAcknowledgement() {
        // given
        var cluster = cluster(1, 1);
        var statuses = new ArrayList<TaskStatus>();
        cluster.observe((epoch, turn) -> turn.changes().forEach(change -> {
            if (change instanceof LiveChange.TaskUpdated updated) {
                updated.status().ifPresent(statuses::add);
            }
        }));
        var watch = new BatchWatch(cluster);

        // when
        assertThat(watch.create("exit 0 0", TASKS)).isEqualTo(201);
        watch.awaitEnd(Duration.ofMinutes(1));

        // then
        assertThat(watch.ends()).hasSize(TASKS).containsOnly("exitCode 0");
        assertThat(statuses)
                .filteredOn(status -> status.state() == TaskState.TASK_RUNNING
                        && status.uuid().isEmpty())
                .hasSizeGreaterThan(TASKS / 4)
                .hasSize(cluster.world().reached().get("short run").intValue());
    }

    @Test
    void shouldFinishEachIndexAtMostOnceThroughFaults() {
        int shortRuns = 0;
        for (long seed = 1; seed <= Seeds.count(2, 100); seed++) {
            // given
            var cluster = cluster(seed, 2);
            var finished = new HashSet<String>();
            cluster.observe((epoch, turn) -> turn.changes().forEach(change -> {
                if (change instanceof LiveChange.TaskUpdated updated && updated.latest() == TaskState.TASK_FINISHED) {
                    finished.add(updated.task().taskId().value());
                }
            }));
            var watch = new BatchWatch(cluster);
            var weather = new Weather(cluster);

            // when
            assertThat(watch.create("exit 0 0", TASKS)).isEqualTo(201);
            weather.blow(Duration.ofMillis(20), Duration.ofMillis(400));
            watch.run(Duration.ofMillis(600));
            weather.calm();
            watch.awaitEnd(Duration.ofMinutes(40));
            cluster.converge(Duration.ofMinutes(10));

            // then
            assertThat(watch.ends()).as("seed %d", seed).hasSize(TASKS);
            assertThat(finished.stream().map(id -> id.substring(0, id.lastIndexOf('.')))) // JOB.TAG.INDEX.LAUNCH
                    .as("seed %d", seed)
                    .doesNotHaveDuplicates();
            shortRuns += cluster.world().reached().getOrDefault("short run", 0L).intValue();
        }
        assertThat(shortRuns).isPositive();
    }

    @Test
    void shouldNotRepeatATaskWhoseStartATeardownKeptFromBeingStored() {
        // given
        var cluster = cluster(1, 1);
        var launched = new ArrayList<String>();
        cluster.agents().getFirst().host().failLaunches(container -> {
            launched.add(container.task().taskId().value());
            if (launched.size() == 1) {
                cluster.master().tearDown(BatchWatch.BATCH);
            }
            return Optional.empty();
        });
        var watch = new BatchWatch(cluster);

        // when
        assertThat(watch.create("exit 0 0", 1)).isEqualTo(201);
        watch.awaitEnd(Duration.ofMinutes(1));

        // then
        assertThat(launched).hasSize(1);
        assertThat(watch.ends()).containsExactly("outcome unknown");
    }

    private static SimCluster cluster(long seed, int agents) {
        var cluster = new SimCluster(seed, agents)
                .host(BatchWatch.BATCH, new BatchSchedulerFactory())
                .boot();
        cluster.run(Duration.ofSeconds(3));
        return cluster;
    }
}
