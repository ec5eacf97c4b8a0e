package io.moorage.service;

import io.moorage.testkit.cluster.SchedulerTest;

@SchedulerTest(ServiceSchedulerFactory.class)
class PodContractTest extends ServiceContractTest {
    @Override
    protected String kindPath() {
        return "/moorage/v1/workloads/pod";
    }

    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "service", "id": "pair", "containers": {"a": {"command": "serve"}, "b": {"command": "log"}}}""";
    }
}
