package io.moorage.batch;

import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.kind.SimulatedKindContract;

@SchedulerTest(BatchSchedulerFactory.class)
class JobContractTest extends SimulatedKindContract {
    @Override
    protected String kindPath() {
        return "/moorage/v1/workloads/batch";
    }

    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "job", "id": "sweep", "command": "work", "array": "0-1", "forgetAfter": "1h"}""";
    }

    /** The tasks of running work cannot change. */
    @Override
    protected String changedDefinition() {
        return definition().replace("1h", "2h");
    }
}
