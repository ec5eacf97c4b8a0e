package io.moorage.agent.runtime.forwarder;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.cluster.RelayMark;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TaskSocketsTest {

    @Test
    void shouldMarkAForwardedConnectionAsRelayed() throws IOException {
        // given a task on the host's network
        var task = TaskInfo.process(
                new TaskId("t"), "t", new AgentId("a"), Resources.NONE, CommandInfo.shell("true", Map.of()));
        var container =
                new ContainerConfig(new ContainerId("c"), new FrameworkId("f"), task, "/sandbox", new TreeMap<>(), "");
        var sockets = new TaskSockets(HostUsers.agentAlone(), "127.0.0.1");

        // when
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket = sockets.connect(
                        container, ProcessHandle.current().pid(), 80, Optional.of(server.getLocalPort()))) {
            // then
            assertThat(socket.getPort()).isEqualTo(server.getLocalPort());
            assertThat(socket.getTrafficClass()).isEqualTo(RelayMark.TRAFFIC_CLASS);
        }
    }
}
