package io.moorage.agent.runtime.build;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.containerizer.ContainerConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageBuildsTest {
    @ParameterizedTest
    @CsvSource({
        "1912345678:1912345678, false, true, switches users",
        "alice, false, true, switches users",
        ", true, true, switches users",
        "root, true, true, switches users",
        ", false, false, no builder"
    })
    void shouldRejectABuildThatOnlyDockerCouldRunForATeam(
            String user, boolean teams, boolean docker, String message, @TempDir Path data) {
        var builds = new ImageBuilds(new FakeHost(teams, docker), HostUsers.agentAlone(), new LayerCaches(data));
        var argv = new ImageBuild("Dockerfile", Optional.empty(), new TreeMap<>()).argv();
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(new CommandInfo(
                        false, argv.getFirst(), argv, new TreeMap<>(), List.of(), Optional.ofNullable(user)))
                .build();
        var config = new ContainerConfig(
                new ContainerId("c"), new FrameworkId("f"), task, data.toString(), new TreeMap<>(), "0".repeat(32));

        assertThatThrownBy(() -> builds.prepare(config)).hasMessageContaining(message);
    }

    private record FakeHost(boolean hasTeams, boolean hasDocker) implements ImageBuilds.Host {
        @Override
        public Optional<Role> roleOf(ContainerId container) {
            return Optional.of(Role.DEFAULT);
        }

        @Override
        public String publishLayout(Role role, Path sandbox, String directory) {
            throw new AssertionError("Nothing was built.");
        }

        @Override
        public String publishFromDocker(Role role, String imageId) {
            throw new AssertionError("Nothing was built.");
        }
    }
}
