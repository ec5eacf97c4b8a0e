package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No part of the master keeps room on an agent that cannot protect services, for a task that needs that. */
class AgentSuitabilityTest {
    private static final AgentChoice PROCESS = new AgentChoice(
            OfferConstraints.NONE, List.of(), List.of(), Integer.MAX_VALUE, List.of(RuntimeStatus.PROCESS));

    private final Pool pool = new Pool(0, EngineConfig.DEFAULT);
    private final Team web = pool.team("web", SharingLabels.HOLD_SECONDS, "30");
    private final Team batch = pool.batch("batch");

    private void declareOnEveryAgent() {
        web.framework()
                .call(new SchedulerCall.ReportEveryAgent(List.of(Demand.of(
                        "shipper", new Role("web"), new Shape(Resources.of(1, 32, 0), 1, PROCESS), Instant.EPOCH))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepRoomOnANewAgentOnlyIfItSuits(boolean protect) {
        pool.scene().protectServices(protect);
        declareOnEveryAgent();
        batch.submit("tasks", 1, 10);
        pool.run(1);

        pool.agents().add(pool.scene().agent("new"));
        pool.run(2);

        assertThat(batch.cpus()).isEqualTo(protect ? 4 : 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepThePlaceOfAReplacementOnlyIfItsAgentStillSuits(boolean protect) {
        pool.agents().add(pool.scene().agent("host"));
        var service = web.submit("service", 1, 3).on(PROCESS);
        pool.run(1);
        batch.submit("tasks", 1, 10);
        pool.run(1);
        pool.scene().protectServices(protect);

        service.crash(Optional.of(Duration.ofSeconds(20)));
        pool.run(2);

        assertThat(batch.cpus()).isEqualTo(protect ? 2 : 1);
    }

    @Test
    void shouldAssumeThatARentedMachineWillHaveAPortFilter() {
        pool.scene().protectServices(true);
        declareOnEveryAgent();
        var machine = new AgentInfo("new", "0.0.0.0", 0, Resources.of(4, 1024, 0), new TreeMap<>(), "0");

        web.framework().call(new SchedulerCall.SurveyCapacity(List.of(new MachineTemplate("type", machine))));

        var survey = web.framework()
                .heard(SchedulerEvent.CapacitySurveyed.class)
                .getLast()
                .survey();
        assertThat(survey.overhead().getOrDefault("type", Resources.NONE).units(Resources.CPUS))
                .isEqualTo(1);
    }
}
