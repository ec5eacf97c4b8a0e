package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.HostConfig;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TemporaryMount;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemporaryMountsTest {
    private Path directory;
    private Path sandbox;

    @BeforeEach
    void createSandbox(@TempDir Path temporary) throws IOException {
        directory = temporary;
        sandbox = Files.createDirectories(directory.resolve("runs/c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "content"})
    void shouldMountAnUploadFromOutsideTheSandboxAlsoAtASecondAttempt(String file) throws IOException {
        Files.writeString(Files.createDirectory(sandbox.resolve("upload-1")).resolve("content"), "text");
        var container = upload("upload-1", file);

        var source = describe(container);
        TemporaryMounts.fill(container);
        assertThat(describe(container)).isEqualTo(source);
        TemporaryMounts.fill(container);

        assertThat(file.isEmpty() ? source.resolve("content") : source).hasContent("text");
        assertThat(HostVolumes.of(container)).as("what isolators see").isEmpty();
        assertThat(source.getParent()).isEqualTo(directory.resolve("runs/c.uploads"));
        assertThat(Files.getPosixFilePermissions(source.getParent()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest
    @CsvSource({"upload-1, '', ''", "upload-1, '', content", "upload-1/content, content, content"})
    void shouldRejectAnUploadThatIsALink(String link, String target, String file) throws IOException {
        var other = Files.createDirectory(directory.resolve("other"));
        Files.writeString(other.resolve("content"), "text");
        Files.createDirectories(sandbox.resolve(link).getParent());
        Files.createSymbolicLink(sandbox.resolve(link), other.resolve(target));
        var container = upload("upload-1", file);
        describe(container);

        assertThatThrownBy(() -> TemporaryMounts.fill(container)).hasMessageContaining("the upload for '/app'");
        assertThatThrownBy(() -> TemporaryMounts.fill(container)).hasMessageContaining("the upload for '/app'");
        assertThat(other.resolve("content")).hasContent("text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "a/b", "/tmp"})
    void shouldRejectASourceThatIsNoDirectoryOfTheSandbox(String hostPath) {
        assertThatThrownBy(() -> describe(upload(hostPath, ""))).hasMessageContaining("a directory of the sandbox");
    }

    @ParameterizedTest
    @CsvSource({"MEMORY, suid", "MEMORY, 'size=1m,dev'", "MEMORY, bind", "UPLOAD, ..", "UPLOAD, a/b", "IMAGE, a"})
    void shouldRejectAnInvalidDetail(TemporaryMount.Type type, String detail) {
        assertThatThrownBy(() -> new TemporaryMount(type, detail)).isInstanceOf(IllegalArgumentException.class);
    }

    private static Path describe(ContainerConfig container) throws IOException {
        var host = new HostConfig();
        TemporaryMounts.describe(container, host);
        return Path.of(host.getMounts().getFirst().getSource());
    }

    private ContainerConfig upload(String hostPath, String file) {
        var volume = new ContainerInfo.Volume(
                hostPath, "/app", false, Optional.of(new TemporaryMount(TemporaryMount.Type.UPLOAD, file)));
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(CommandInfo.shell("true", Map.of()))
                .container(Optional.of(new ContainerInfo(
                        "image", ContainerInfo.Network.BRIDGE, List.of(), List.of(volume), List.of(), false, false)))
                .build();
        return new ContainerConfig(
                new ContainerId("c"), new FrameworkId("f"), task, sandbox.toString(), List.of(), new TreeMap<>(), "");
    }
}
