package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.engine.command.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A batch gang on two agents, one of whose offers ends while the scheduler decides. */
@Tag("simulation")
class GangStartTest {
    private static final String GANG = """
            {"id": "gang", "command": "run", "array": 2, "gang": true, "cpus": 3, "mem": 32}""";

    private final SimCluster cluster = new SimCluster(1, 2);
    private final List<AgentId> deactivated = new ArrayList<>();

    @Test
    void shouldStartNoMemberUntilAllCanStart() {
        var started = new ArrayList<String>();
        cluster.host(BatchWatch.BATCH, new Overtaken()).boot();
        cluster.run(Duration.ofSeconds(3));
        cluster.agents()
                .forEach(agent -> agent.host().failLaunches(container -> {
                    started.add(container.task().name());
                    return Optional.empty();
                }));

        Http.send(cluster, BatchWatch.BATCH, "POST", "/moorage/v1/batch", GANG);
        cluster.run(Duration.ofSeconds(10));

        assertThat(deactivated).hasSize(1);
        assertThat(started).isEmpty();
        cluster.master().operate(ticket -> new Command.ReactivateAgent(ticket, deactivated.getFirst()), () -> {});
        cluster.run(Duration.ofSeconds(10));
        assertThat(started).hasSize(2);
        assertThat(cluster.agents()).allMatch(agent -> agent.host().running().size() == 1);
    }

    /** The batch framework, with an operator who deactivates the agent of its first launch just before that arrives. */
    private final class Overtaken implements SchedulerFactory {
        private final SchedulerFactory batch = new BatchSchedulerFactory();

        @Override
        public SchedulerDescription describe() {
            return batch.describe();
        }

        @Override
        public Scheduler create(Start start) {
            var scheduler = batch.create(start);
            return delivery -> {
                var response = scheduler.on(delivery);
                for (var call : response.calls()) {
                    if (call instanceof SchedulerCall.Accept accept && deactivated.isEmpty()) {
                        var agent = accept.operations()
                                .getFirst()
                                .tasks()
                                .getFirst()
                                .agentId();
                        deactivated.add(agent);
                        cluster.master().operate(ticket -> new Command.DeactivateAgent(ticket, agent), () -> {});
                    }
                }
                return response;
            };
        }
    }
}
