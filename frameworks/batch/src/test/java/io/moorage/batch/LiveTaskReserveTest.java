package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.batch.model.JobLimits;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LiveTaskReserveTest {
    private final BatchHost batch = new BatchHost(1);

    @Test
    void shouldStartASmallTenantsTasksWhileAnotherHoldsTheLimit() {
        batch.world().addAgent("a1", 1000, 1_000_000, Map.of());
        submit("red-1", "red", JobLimits.CONCURRENCY_MAX);
        submit("red-2", "red/sub", 10);
        submit("blue", "blue", 400);

        assertThat(batch.live("red-1")).hasSize(JobLimits.CONCURRENCY_MAX);
        assertThat(batch.live("red-2")).isEmpty();
        assertThat(batch.live("blue")).hasSize(JobLimits.CONCURRENCY_MAX / 20);
    }

    @Test
    void shouldRunAsManyTasksAsTheMastersHeapAllowsAndCancelThemInSeveralTurns() {
        var host = new SchedulerHost(new RoomyFactory(), 1);
        host.addAgent("a1", 1000, 1_000_000, Map.of());
        var steps = IntStream.range(0, 3)
                .mapToObj(
                        "{'name':'s%d','command':'run','array':4000,'concurrency':4000,'cpus':0.01,'mem':1}"::formatted)
                .collect(Collectors.joining(","));
        var created = host.request("POST", "/moorage/v1/batch", "{'id':'flow','steps':[" + steps + "]}");
        assertThat(created.status()).as(created.body().toUtf8()).isEqualTo(201);
        for (int round = 0; round < 12; round++) {
            host.advance(Duration.ofMillis(10));
            host.offer();
        }
        assertThat(host.live()).hasSize(11_000);

        host.request("DELETE", "/moorage/v1/batch/flow", "");
        host.advance(Duration.ofMillis(10));
        host.advance(Duration.ofMillis(10));

        assertThat(host.live()).hasSize(11_000).allMatch(task -> task.killWanted());
    }

    private static final class RoomyFactory implements SchedulerFactory {
        private final BatchSchedulerFactory factory = new BatchSchedulerFactory();

        @Override
        public SchedulerDescription describe() {
            return factory.describe();
        }

        @Override
        public Scheduler create(Start start) {
            return factory.create(new Start(
                    start.incarnation(),
                    start.state(),
                    start.now(),
                    start.entropy(),
                    Map.of("master_tasks_max", "11000")));
        }
    }

    private void submit(String id, String role, int tasks) {
        batch.submit("{'id':'%s','role':'%s','command':'run','array':%d,'concurrency':%3$d,'cpus':0.01,'mem':1}"
                .formatted(id, role, tasks));
        for (int round = 0; round < 60; round++) {
            batch.offer();
        }
    }
}
