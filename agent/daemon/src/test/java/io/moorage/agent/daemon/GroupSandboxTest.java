package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.disk.GroupSandbox;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupSandboxTest {
    private static final TaskId TASK = new TaskId("web");

    @Test
    void shouldFindAMemberOnlyInASandboxThatTheAgentMarked(@TempDir Path executors) throws IOException {
        // given
        var run = executors.resolve("pod/runs/parent");
        var sandbox = Files.createDirectories(run.resolve("containers/child"));
        var member = new ContainerConfig(
                new ContainerId("child"),
                new FrameworkId("f"),
                TaskInfo.builder(TASK, FakeMaster.AGENT).build(),
                sandbox.toString(),
                List.of(new ContainerConfig.MountedVolume(run + "/shared", "data")),
                new TreeMap<>(),
                "",
                Optional.of(new ContainerConfig.Parent(new ContainerId("parent"), run.toString(), List.of())));

        // when
        GroupSandbox.prepare(member);
        Files.createSymbolicLink(run.resolve("tasks/outside"), executors);

        // then
        assertThat(run.resolve("shared")).isDirectory();
        assertThat(GroupSandbox.search(executors, TASK)).containsExactly(sandbox);
        assertThat(GroupSandbox.search(executors, new TaskId("outside"))).isEmpty();
        Files.delete(GroupSandbox.marker(run));
        assertThat(GroupSandbox.search(executors, TASK)).isEmpty();
    }
}
