package io.moorage.simulation;

import io.moorage.crew.CrewSchedulerFactory;
import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.kind.SimulatedKindContract;

/** The tutorial's kind declares no action, and still has every verb. */
@SchedulerTest(CrewSchedulerFactory.class)
class CrewContractTest extends SimulatedKindContract {
    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "crew", "id": "a", "head": "lead", "worker": "work", "instances": 2}""";
    }

    @Override
    protected String changedDefinition() {
        return definition().replace("lead", "steer");
    }
}
