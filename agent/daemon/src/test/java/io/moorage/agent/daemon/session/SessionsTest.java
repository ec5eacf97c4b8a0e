package io.moorage.agent.daemon.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.link.LaunchTerms;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SessionsTest {
    @Test
    void shouldRejectASessionBeyondTheLimit() {
        var blocked = new Semaphore(0);
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a")).build();
        var config = new ContainerConfig(new ContainerId("c"), new FrameworkId("f"), task, "/s", new TreeMap<>(), "0");
        var target = new Target(config, LaunchTerms.UNSTATED, 2, Optional.empty());
        var request = new ExecRequest(List.of("true"), new TreeMap<>(), Optional.empty());
        Sessions.Launcher launcher = (container, pid, command) -> {
            blocked.acquireUninterruptibly();
            throw new IOException("the test is over");
        };

        try (var sessions = new Sessions(launcher, id -> true)) {
            for (int i = 0; i < Sessions.SESSIONS_MAX; i++) {
                assertThat(sessions.start(target, request, Session.DISCARD).active())
                        .isTrue();
            }
            assertThat(sessions.start(target, request, Session.DISCARD).active())
                    .isFalse();
            blocked.release(Sessions.SESSIONS_MAX);
        }
    }
}
