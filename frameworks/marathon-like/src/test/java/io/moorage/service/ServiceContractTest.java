package io.moorage.service;

import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.kind.SimulatedKindContract;

@SchedulerTest(ServiceSchedulerFactory.class)
class ServiceContractTest extends SimulatedKindContract {
    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "service", "id": "shop/api", "command": "serve", "instances": 2}""";
    }

    @Override
    protected String changedDefinition() {
        return definition().replace("serve", "listen");
    }
}
