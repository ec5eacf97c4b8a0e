package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadNameTest {
    @ParameterizedTest
    @CsvSource({
        "service, shop_web.v2.instance-12ab._app.1, web.v2.shop, false, /shop/web.v2, ''",
        "service, a.instance-b.instance-12ab.instance-c.1, instance-c, true, /a.instance-b, instance-c",
        "service, shop_pod.instance-12ab, x, false, /shop/pod, ''",
        "service, x, x, false, /x, ''",
        "cron, ct.1.0.x, report 2.part-1, false, report 2.part-1, ''",
        "batch, t, ci--test, false, ci--test, ''",
        "engines, t, my-ray.worker-12, false, my-ray, worker",
        "other, t, plain.name, false, plain.name, ''",
        "mesos, t, Spark Pi 17, false, Spark Pi, ''",
        "mesos, t, web-1, false, web-1, ''"
    })
    void shouldFollowTheNamingOfEachScheduler(
            String plugin, String id, String name, boolean grouped, String workload, String part) {
        var task = TaskInfo.builder(new TaskId(id), new AgentId("a"))
                .name(name)
                .group(grouped ? List.of(new TaskId(id)) : List.of())
                .build();

        assertThat(WorkloadName.of(plugin, task)).isEqualTo(new WorkloadName(workload, part));
    }

    @Test
    void shouldLimitTheLength() {
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .name("x".repeat(9_000))
                .build();

        assertThat(WorkloadName.of("mesos", task).id()).hasSize(256);
    }
}
