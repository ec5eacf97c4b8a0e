package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.PluginLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadNameTest {
    @ParameterizedTest
    @CsvSource({
        "instances, shop_web.v2.instance-12ab._app.1, web.v2.shop, false, /shop/web.v2, ''",
        "instances, a.instance-b.instance-12ab.instance-c.1, instance-c, true, /a.instance-b, instance-c",
        "instances, shop_pod.instance-12ab, x, false, /shop/pod, ''",
        "instances, x, x, false, /x, ''",
        "names, ct.1.0.x, report 2.part-1, false, report 2.part-1, ''",
        "steps, t, ci--test, false, ci--test, ''",
        "members, t, my-ray.worker-12, false, my-ray, worker",
        "other, t, plain.name, false, plain.name, ''",
        "numbered, t, Spark Pi 17, false, Spark Pi, ''",
        "numbered, t, web-1, false, web-1, ''"
    })
    void shouldFollowTheNamingOfEachScheduler(
            String naming, String id, String name, boolean grouped, String workload, String part) {
        var task = TaskInfo.builder(new TaskId(id), new AgentId("a"))
                .name(name)
                .group(grouped ? List.of(new TaskId(id)) : List.of())
                .build();

        assertThat(WorkloadName.of(new PluginTraits(Map.of(PluginLabels.NAMING, naming)), task))
                .isEqualTo(new WorkloadName(workload, part));
    }

    @Test
    void shouldLimitTheLength() {
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .name("x".repeat(9_000))
                .build();

        assertThat(WorkloadName.of(PluginTraits.EXTERNAL, task).id()).hasSize(256);
    }

    @Test
    void shouldKnowTheNamingOfABundledFrameworkThatWasStoredWithoutLabels() {
        var stored = new FrameworkInfo("marathon", "", List.of(Role.DEFAULT), Duration.ZERO, Set.of(), "", "");

        assertThat(PluginTraits.of(Optional.of(new PluginId("service")), stored).naming())
                .isEqualTo(PluginTraits.Naming.INSTANCES);
        assertThat(PluginTraits.of(Optional.empty(), stored)).isEqualTo(PluginTraits.EXTERNAL);
    }
}
