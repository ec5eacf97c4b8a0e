package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.VolumeMount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("root")
class TaskSandboxTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveRootsVolumeOnlyToAConfinedTaskThatMayWriteIt(boolean readOnly) throws IOException {
        var volume = Files.createDirectories(directory.resolve("notes/data"));
        var file = Files.writeString(volume.resolve("note"), "text");
        assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "needs root");
        var placement = VolumeMount.of("reader", "notes", "/data", 8).placement();
        var mount = new VolumeMount("notes", "/data", readOnly, 8, Optional.empty(), placement, Optional.empty());
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(CommandInfo.shell("true", Map.of()))
                .volumes(List.of(mount))
                .build();
        var container = new ContainerConfig(
                new ContainerId("c"),
                new FrameworkId("f"),
                task,
                directory.resolve("sandbox").toString(),
                List.of(new ContainerConfig.MountedVolume(volume.toString(), "/data")),
                new TreeMap<>(),
                "token");
        int id = RoleUser.id(RoleUser.DEFAULT).orElseThrow();

        new TaskSandbox(container, Optional.of(new HostUser(RoleUser.DEFAULT, id, id, Path.of("/unused")))).prepare();

        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(readOnly ? 0 : id);
    }
}
