package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.agent.daemon.disk.SandboxInodes;
import io.moorage.agent.daemon.disk.SandboxUsage;
import io.moorage.agent.daemon.disk.VolumeUsage;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.endpoints.Inodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What counts toward a task besides its sandbox. Each member of the group requests 1 MiB. */
class DiskQuotasTest {
    private static final int MIB = 1 << 20;

    @TempDir
    private Path group;

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 0"})
    void shouldCountAGroupsSharedDirectoryOnce(boolean managed, long mib) throws IOException {
        var running = List.of(member("a"), member("b"));
        Files.write(group.resolve("shared/data"), new byte[2 * MIB]);

        assertThat(open(HostDisk.NONE, managed, List.of()).measure(running))
                .map(usage -> usage.usedBytes() / MIB)
                .containsExactly(mib, 0L);
        assertThat(SandboxUsage.toEvict(SandboxUsage.measure(running), MIB, 0))
                .as("under pressure")
                .map(SandboxUsage::container)
                .contains(running.getFirst());
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 0"})
    void shouldCountTheWritableLayerButNotDockersLog(boolean managed, long mib) throws IOException {
        var host = new HostDisk() {
            @Override
            public Map<ContainerId, ContainerBytes> containerBytes() {
                return Map.of(new ContainerId("a"), new ContainerBytes(3 * MIB, 50 * MIB));
            }
        };

        assertThat(open(host, managed, List.of()).measure(List.of(member("a"))))
                .map(usage -> usage.usedBytes() / MIB)
                .containsExactly(mib);
    }

    @Test
    void shouldKillAVolumesWriterOnlyWhileItGrowsBeyondItsSize() throws IOException {
        var running = List.of(member("a"));
        var quotas = open(HostDisk.NONE, true, List.of());
        var path = group.resolve("shared").toString();

        assertThat(List.of(30, 30, 20, 21, 5, 9))
                .map(used -> quotas.forVolumes(List.of(new VolumeUsage(path, used, 10)), running)
                        .size())
                .containsExactly(0, 0, 0, 1, 0, 0);
    }

    @Test
    void shouldEvictTheTaskWhoseLayerOrSharedDirectoryTakesTheInodes(@TempDir Path layer) throws IOException {
        var running = List.of(member("a"), member("b"));
        var space = new DiskSpace(MIB, MIB, new Inodes(1000, 80));
        var docker = Map.of(new ContainerId("b"), List.of(layer));
        for (int i = 0; i < 30; i++) {
            Files.createFile(group.resolve("shared/" + i));
        }
        assertThat(SandboxInodes.toEvict(SandboxInodes.count(running, docker), space))
                .map(SandboxInodes::container)
                .contains(running.getFirst());

        for (int i = 0; i < 50; i++) {
            Files.createFile(layer.resolve("file" + i));
        }
        assertThat(DiskEvictions.forDockerInodes(running, docker, space))
                .map(DiskEvictions.Eviction::container)
                .contains(running.getLast());
    }

    @Test
    void shouldKeepTheAccountOfEarlierTasksAcrossRestarts() throws IOException {
        var host = new HostDisk() {
            @Override
            public Map<ContainerId, ContainerBytes> containerBytes() {
                var layer = new ContainerBytes(3 * MIB, 0);
                return Map.of(new ContainerId("earlier"), layer, new ContainerId("later"), layer);
            }
        };
        var running = List.of(member("earlier"), member("later"));
        var volume = group.resolve("shared").toString();
        open(host, true, running.subList(0, 1));

        var restarted = open(host, true, running);

        assertThat(restarted.measure(running))
                .filteredOn(usage -> usage.excessBytes() > 0)
                .map(SandboxUsage::container)
                .containsExactly(running.getLast());
        restarted.forVolumes(List.of(new VolumeUsage(volume, 20, 10)), running);
        assertThat(restarted.forVolumes(List.of(new VolumeUsage(volume, 21, 10)), running))
                .map(DiskEvictions.Eviction::container)
                .containsExactly(running.getLast());

        open(host, false, running);
        assertThat(open(host, true, running).measure(running)).allMatch(usage -> usage.excessBytes() <= 0);
    }

    private DiskQuotas open(HostDisk host, boolean managed, List<ContainerConfig> live) throws IOException {
        return DiskQuotas.open(host, managed, group.resolve("earlier"), live);
    }

    private ContainerConfig member(String name) throws IOException {
        var shared = Files.createDirectories(group.resolve("shared"));
        return new ContainerConfig(
                new ContainerId(name),
                new FrameworkId("f"),
                TaskInfo.builder(new TaskId(name), FakeMaster.AGENT)
                        .resources(Resources.of(1, 32, 1))
                        .build(),
                Files.createDirectories(group.resolve("containers/" + name)).toString(),
                List.of(new ContainerConfig.MountedVolume(shared.toString(), "data")),
                new TreeMap<>(),
                "",
                Optional.of(new ContainerConfig.Parent(new ContainerId("group"), group.toString(), List.of())));
    }
}
