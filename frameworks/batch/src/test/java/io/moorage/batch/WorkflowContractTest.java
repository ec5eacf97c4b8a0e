package io.moorage.batch;

import io.moorage.testkit.cluster.SchedulerTest;

@SchedulerTest(BatchSchedulerFactory.class)
class WorkflowContractTest extends JobContractTest {
    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "workflow", "id": "ci", "forgetAfter": "1h",
                 "steps": {"build": {"command": "make"}, "test": {"command": "check", "after": "build"}}}""";
    }
}
