package io.moorage.agent.runtime.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value.Ranges;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Launch;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PortsIsolatorTest {
    private static ContainerConfig holding(Resources resources) {
        var task = TaskInfo.process(
                new TaskId("t"), "t", new AgentId("a"), resources, CommandInfo.shell("true", Map.of()));
        return new ContainerConfig(new ContainerId("c"), new FrameworkId("f"), task, "/s", new TreeMap<>(), "");
    }

    @Test
    void shouldTellATaskOfItsPortsWhoeverTheyAreReservedFor() {
        // given
        var ports = Resources.NONE.with(Resources.PORTS, Ranges.of(31_000, 31_001));
        var isolator = new PortsIsolator();

        // when
        var plain = isolator.prepare(Launch.of(holding(ports)));
        var reserved = isolator.prepare(Launch.of(holding(ports.reserve(Reservation.fixed(new Role("web"))))));

        // then
        assertThat(reserved).isEqualTo(plain);
        assertThat(reserved.toString()).contains("31000");
    }
}
