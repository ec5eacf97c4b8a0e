package io.moorage.service;

import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.cluster.WithKinds;
import io.moorage.testkit.kind.SimulatedKindContract;

@SchedulerTest(StackOperator.class)
@WithKinds("service")
class OperatorContractTest extends SimulatedKindContract {
    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "stack", "id": "shop", "children": [
                  {"kind": "service", "id": "shop/db", "command": "db", "volumes": {"data": "1GiB"}},
                  {"kind": "service", "id": "shop/web", "command": "serve", "port": 80, "instances": 2}]}""";
    }

    @Override
    protected String changedDefinition() {
        return definition().replace("serve", "serve --fast");
    }
}
