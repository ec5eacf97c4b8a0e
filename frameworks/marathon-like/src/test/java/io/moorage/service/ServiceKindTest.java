package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.SchedulerHost;
import org.junit.jupiter.api.Test;

class ServiceKindTest {
    private static final String KIND = "/moorage/v1/workloads/service";
    private static final String ONE = KIND + "/team/web";
    private static final String DEFINITION = "{'kind':'service','id':'/team/web','cmd':'serve','cpus':1}";

    @Test
    void shouldRunAndRemoveThroughTheWorkloadApi() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("a", 4);
        assertThat(host.request("POST", KIND + "?dryRun=true", DEFINITION.replace(":1}", ":-1}"))
                        .status())
                .isEqualTo(422);
        assertThat(host.request("POST", KIND, DEFINITION).status()).isEqualTo(201);
        host.settle(4);

        assertThat(host.get(KIND).at("/workloads/0/state").asText()).isEqualTo("READY");
        assertThat(host.get(ONE).at("/tasks/0/state").asText()).isEqualTo("TASK_RUNNING");
        assertThat(host.request("PATCH", ONE, "{'count':2}").status()).isEqualTo(200);
        host.settle(4);
        assertThat(host.live()).hasSize(2);

        assertThat(host.request("DELETE", ONE, "").status()).isEqualTo(200);
        host.settle(4);
        assertThat(host.live()).isEmpty();
        assertThat(host.get(KIND).path("workloads")).isEmpty();
    }
}
