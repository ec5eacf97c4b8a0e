package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.keeper.KeeperProcess;
import io.moorage.agent.keeper.KeeperUnavailableException;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeeperLinkTest {
    @TempDir
    Path home;

    @Test
    void shouldWaitForASlowKeeperInsteadOfStartingMore() throws Exception {
        var started = processesStartedBy(link -> {
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(link::client).isInstanceOf(KeeperUnavailableException.class);
            }
        });

        assertThat(started).hasSize(1);
    }

    @Test
    void shouldStartNoKeeperWhenTheConnectionAttemptIsInterrupted() throws Exception {
        var started = processesStartedBy(link -> {
            Thread.currentThread().interrupt();
            assertThatThrownBy(link::client).isInstanceOf(KeeperUnavailableException.class);
            assertThat(Thread.interrupted()).isTrue();
        });

        assertThat(started).isEmpty();
    }

    @Test
    @Tag("system")
    void shouldStopAnIdleKeeperThatItStartedAhead() throws Exception {
        var directory = home.resolve("k");
        ProcessHandle keeper;
        try (var link = new KeeperLink(ProcessConfig.in(directory), task -> {}, task -> {}, () -> {})) {
            link.startAhead();
            keeper = Await.until("the keeper runs", () -> KeeperProcess.running(directory), Optional::isPresent)
                    .orElseThrow();
            assertThat(link.connected()).isEmpty();
        }

        try {
            Await.eventually("the keeper has exited", () -> !keeper.isAlive());
        } finally {
            keeper.destroyForcibly();
        }
    }

    /** The link's keeper never listens. */
    private List<ProcessHandle> processesStartedBy(Consumer<KeeperLink> action) throws Exception {
        var java = Files.createDirectory(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nexec /usr/bin/tail -f \"$0\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        var config = new ProcessConfig(
                home.resolve("k"),
                home,
                List.of(),
                1,
                Duration.ofMillis(50),
                OptionalLong.empty(),
                HostUsers.agentAlone(),
                TaskNames.Source.NONE);
        var before = ProcessHandle.current().children().toList();

        try (var link = new KeeperLink(config, task -> {}, task -> {}, () -> {})) {
            action.accept(link);
        }

        var started = ProcessHandle.current()
                .children()
                .filter(child -> !before.contains(child))
                .toList();
        started.forEach(ProcessHandle::destroyForcibly);
        return started;
    }
}
