package io.moorage.replay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.engine.EngineConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpareAgentsTest {
    private static final int JOBS = 15;

    @Test
    void shouldMakeNoMoreOffersOnMoreIdleAgents() {
        var small = new Run(40, true).jobs(1, false);
        var large = new Run(160, true).jobs(1, false);

        assertThat(large.launches).hasSizeGreaterThan(JOBS).hasSameSizeAs(small.launches);
        assertThat(large.offers).isEqualTo(small.offers);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void shouldLaunchEachTaskWhereAndWhenItWouldWithAllOffers(int seed) {
        var alike = new Run(24, true).jobs(seed, true);
        var distinct = new Run(24, false).jobs(seed, true);

        assertThat(alike.launches).isEqualTo(distinct.launches);
        assertThat(alike.offers).isLessThan(distinct.offers);
    }

    /** A cluster with agents of two sizes. No agent is skipped if each has its own value of an attribute. */
    private static final class Run implements SchedulerFactory {
        final List<String> launches = new ArrayList<>();
        int offers;
        private final SchedulerFactory batch = new BatchSchedulerFactory();
        private final ReplayCluster cluster;

        Run(int agents, boolean alike) {
            cluster = new ReplayCluster(Optional.empty(), ReplayAgent.SAMPLE_INTERVAL, EngineConfig.DEFAULT);
            for (int i = 0; i < agents; i++) {
                var host = "host" + i;
                cluster.addAgent(
                        Resources.of(Map.of("cpus", Value.Scalar.of(i % 2 == 0 ? 4 : 8), "mem", Value.Scalar.of(4096)))
                                .with(Resources.PORTS, Value.Ranges.of(31_000, 32_000)),
                        Map.of("serial", alike ? "none" : host),
                        task -> {
                            launches.add("%s on %s at %d"
                                    .formatted(
                                            task.taskId(), host, cluster.clock().millis()));
                            return new Program(25);
                        });
            }
        }

        /** Mixed jobs include gangs, constraints, jobs that fit nowhere and jobs that arrive together. */
        Run jobs(int seed, boolean mixed) {
            var random = new Random(seed);
            var scheduler = cluster.install(this);
            long at = 1_000;
            for (int i = 0; i < JOBS; i++) {
                var job = Workloads.job("j" + i).put("mem", "128MiB");
                job.put("role", "team" + random.nextInt(2))
                        .put("cpus", 1 + random.nextInt(6))
                        .put("array", 1 + random.nextInt(4));
                if (mixed) {
                    vary(job, i == JOBS - 4 ? 0 : 1 + random.nextInt(6));
                }
                at += mixed && random.nextInt(4) == 0 ? 0 : 10_000;
                cluster.clock().at(at, () -> scheduler.submit("batch", job));
            }
            cluster.runUntil(() -> cluster.clock().millis() > JOBS * 10_000 + 60_000);
            return this;
        }

        private static void vary(ObjectNode job, int choice) {
            switch (choice) {
                case 0 -> job.put("cpus", 100);
                case 1 -> job.put("gang", true);
                case 2 -> job.putArray("constraints").addArray().add("hostname").add("UNIQUE");
                case 3 ->
                    job.putArray("constraints")
                            .addArray()
                            .add("hostname")
                            .add("LIKE")
                            .add("host(1|2.)");
                default -> {}
            }
        }

        @Override
        public SchedulerDescription describe() {
            return batch.describe();
        }

        @Override
        public Scheduler create(Start start) {
            var scheduler = batch.create(start);
            return delivery -> {
                offers += delivery.event() instanceof SchedulerEvent.Offers event
                        ? event.offers().size()
                        : 0;
                return scheduler.on(delivery);
            };
        }
    }

    private record Program(double seconds) implements TaskProgram {
        @Override
        public double cpus() {
            return 1;
        }

        @Override
        public void ran(double elapsed, double progress) {}

        @Override
        public void exited(boolean finished) {}
    }
}
