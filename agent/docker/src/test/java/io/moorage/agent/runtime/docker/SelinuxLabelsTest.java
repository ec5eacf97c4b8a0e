package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The labeling of mounts, with a fake {@code stat} and {@code chcon}. */
class SelinuxLabelsTest {
    private static final String ID = "0d9f3c1e-run";

    @TempDir
    Path directory;

    @Test
    void shouldLabelOnlyForAnEngineThatUsesSelinux() throws IOException {
        var json = new ObjectMapper();

        assertThat(SelinuxLabels.enabled(json.readTree("{\"SecurityOptions\":[\"name=seccomp\",\"name=selinux\"]}")))
                .isTrue();
        assertThat(SelinuxLabels.enabled(json.readTree("{\"SecurityOptions\":[\"name=apparmor\"]}")))
                .isFalse();
        assertThat(SelinuxLabels.enabled(json.missingNode())).isFalse();
    }

    @Test
    void shouldLabelTheAgentsFilesButNoHostVolumeEvenBehindALink() throws IOException {
        // given
        var root = directory.toRealPath();
        var sandbox = Files.createDirectories(root.resolve("ct:1:job/runs/" + ID));
        var hostVolume = Files.createDirectory(root.resolve("host"));
        var link = Files.createSymbolicLink(sandbox.resolve("link"), hostVolume);
        var secret = Files.createFile(root.resolve("secrets-" + ID));
        var labeled = Files.createFile(root.resolve(ID + ".labeled"));
        var host = new HostConfig()
                .withMounts(Stream.of(sandbox, sandbox.resolve("inner"), hostVolume, link, secret, labeled)
                        .map(source -> ContainerMounts.bind(source, "/target", false))
                        .toList());
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(CommandInfo.shell("true", Map.of()))
                .build();
        var command = SelinuxLabels.command(
                new ContainerConfig(
                        new ContainerId(ID), new FrameworkId("f"), task, sandbox.toString(), new TreeMap<>(), ""),
                host);
        fake("stat", "case $3 in *labeled) echo u:r:container_file_t:s0 ;; *) echo u:r:var_lib_t:s0 ;; esac");
        fake("chcon", "echo \"$@\" >&2; exit 1");
        command.environment().put("PATH", directory + ":" + System.getenv("PATH"));

        // when
        var errors = SelinuxLabels.run(command);

        // then
        assertThat(errors.lines())
                .containsExactly(
                        "-R -P -h -t container_file_t -l s0 " + sandbox,
                        "-R -P -h -t container_file_t -l s0 " + secret);
    }

    private void fake(String program, String script) throws IOException {
        Files.setAttribute(Files.writeString(directory.resolve(program), "#!/bin/sh\n" + script), "unix:mode", 0755);
    }
}
