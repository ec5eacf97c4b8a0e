package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EveryAgentWorkTest {
    private static final Role LOGS = new Role("logs");

    private final Pool pool = new Pool(0, EngineConfig.DEFAULT);
    private final Team batch = pool.batch("batch");
    private final Team logs = pool.team("logs");

    private void declare(double cpus, AgentChoice agents) {
        var shape = new Shape(Resources.of(cpus, 32, 0), 1, agents);
        logs.framework()
                .call(new SchedulerCall.ReportEveryAgent(List.of(Demand.of("shipper", LOGS, shape, Instant.EPOCH))));
    }

    private void join() {
        batch.submit("tasks", 1, 10);
        pool.run(1);
        pool.agents().add(pool.scene().agent("new"));
        pool.run(2);
    }

    @Test
    void shouldKeepRoomOnANewAgentUntilTheWorkloadAsksForIt() {
        declare(1, AgentChoice.ANY);
        join();
        assertThat(batch.cpus()).isEqualTo(3);

        logs.submit("shipper", 1, 1);
        pool.run(1);

        assertThat(logs.cpus()).isEqualTo(1);
        assertThat(pool.scene().leadership().sharing().holds())
                .noneMatch(hold -> hold.role().equals(LOGS));
    }

    @Test
    void shouldGiveUpRoomThatIsNeverAskedFor() {
        declare(1, AgentChoice.ANY);
        join();

        pool.run(30);

        assertThat(batch.cpus()).isEqualTo(4);
    }

    @Test
    void shouldStopNoIdleWorkerForATaskThatHasItsRoom() {
        declare(1, AgentChoice.ANY);
        var engine = pool.team("engine");
        var workers = engine.submit("workers", 1, 3).elasticAbove(0);
        pool.run(1);
        pool.agents().add(pool.scene().agent("new"));
        pool.run(2);
        workers.becomeIdle();

        logs.submit("shipper", 1, 1);
        pool.run(5);

        assertThat(logs.cpus()).isEqualTo(1);
        assertThat(engine.stopped()).isZero();
    }

    @Test
    void shouldKeepNoRoomForARoleThatHasUsedUpItsLimit() {
        pool.limit("logs", 1);
        logs.submit("shipper", 1, 1);
        pool.agents().add(pool.scene().agent("old"));
        pool.run(1);
        declare(1, AgentChoice.ANY);

        join();

        assertThat(batch.cpus()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"true, 3.5", "false, 0"})
    void shouldLetOnlyARoleWithoutALimitKeepWaitingWorkOffAnAgent(boolean limited, double started) {
        if (limited) {
            pool.limit("logs", 1.5);
        }
        declare(1, AgentChoice.ANY);
        batch.submit("large", 3.5, 1);
        pool.run(1);

        pool.agents().add(pool.scene().agent("new"));
        pool.run(2);

        assertThat(batch.cpus()).isEqualTo(started);
    }

    @ParameterizedTest
    @CsvSource({"1, 4, false, 1", "5, 8, false, 0", "1, 0.5, false, 0", "1, 4, true, 0"})
    void shouldCountOnlyAWorkloadThatCanRunThere(double cpus, double limit, boolean otherHost, double taken) {
        pool.limit("logs", limit);
        var host = new OfferConstraints.Constraint(
                new OfferConstraints.Hostname(), new OfferConstraints.TextEquals(otherHost ? "other" : "new"));
        var constraints = new OfferConstraints(List.of(new OfferConstraints.Group(List.of(host))));
        declare(cpus, new AgentChoice(constraints, List.of(), List.of(), 1, List.of()));
        var machine = new AgentInfo("new", "0.0.0.0", 0, Resources.of(4, 1024, 0), new TreeMap<>(), "0");
        logs.framework().call(new SchedulerCall.SurveyCapacity(List.of(new MachineTemplate("type", machine))));

        join();

        var survey = logs.framework()
                .heard(SchedulerEvent.CapacitySurveyed.class)
                .getLast()
                .survey();
        assertThat(survey.overhead().getOrDefault("type", Resources.NONE).units(Resources.CPUS))
                .isEqualTo(taken);
        assertThat(batch.cpus()).isEqualTo(4 - taken);
    }
}
