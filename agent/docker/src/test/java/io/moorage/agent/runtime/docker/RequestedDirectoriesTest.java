package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.task.SettingVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestedDirectoriesTest {
    @TempDir
    private Path directory;

    @Test
    void shouldCreateDirectoriesOnlyInsideTheVolume() throws IOException {
        var volume = Files.createDirectory(directory.resolve("volume"));

        RequestedDirectories.createInVolumes(container(volume, "/data/a/b:/data/c:/data/../out:/database:relative"));

        try (var paths = Files.walk(directory)) {
            assertThat(paths.map(path -> directory.relativize(path).toString()))
                    .containsExactlyInAnyOrder("", "volume", "volume/a", "volume/a/b", "volume/c");
        }
    }

    @Test
    void shouldLeaveAUsedVolumeAlone() throws IOException {
        var volume = Files.createDirectory(directory.resolve("volume"));
        var outside = Files.createDirectory(directory.resolve("outside"));
        Files.createSymbolicLink(volume.resolve("a"), outside);

        RequestedDirectories.createInVolumes(container(volume, "/data/a/b"));

        assertThat(outside).isEmptyDirectory();
    }

    private ContainerConfig container(Path volume, String requested) {
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(CommandInfo.shell("true", Map.of(SettingVariables.CREATE_DIRECTORIES, requested)))
                .build();
        return new ContainerConfig(
                new ContainerId("c"),
                new FrameworkId("f"),
                task,
                directory.resolve("sandbox").toString(),
                List.of(new ContainerConfig.MountedVolume(volume.toString(), "/data")),
                new TreeMap<>(),
                "");
    }
}
