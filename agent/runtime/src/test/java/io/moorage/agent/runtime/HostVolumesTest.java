package io.moorage.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerConfig.MountedVolume;
import io.moorage.api.isolation.Mount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HostVolumesTest {
    @Test
    void shouldMountPersistentVolumesWithoutPassingThroughTheSandbox() {
        var container = ContainerInfo.process(List.of(), List.of(), List.of())
                .withVolumes(List.of(new ContainerInfo.Volume("data", "/srv/db", true)));
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(CommandInfo.shell("true", Map.of()))
                .container(Optional.of(container))
                .build();
        var volumes = List.of(
                new MountedVolume("/volumes/whole", "."),
                new MountedVolume("/volumes/one", "data"),
                new MountedVolume("/volumes/two", "/srv/log"));
        var config = new ContainerConfig(
                new ContainerId("c"), new FrameworkId("f"), task, "/sandbox", volumes, new TreeMap<>(), "token");

        assertThat(HostVolumes.of(config))
                .containsExactly(
                        new Mount("/volumes/one", "/srv/db", true), new Mount("/volumes/two", "/srv/log", false));
    }
}
