package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.daemon.DataLock;
import io.moorage.agent.daemon.plugins.AgentPlugins;
import io.moorage.agent.daemon.plugins.RequestSpool;
import io.moorage.agent.runtime.extension.AgentExtensions;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.agent.runtime.plugged.PluginRuntimes;
import io.moorage.api.AgentPluginStatus;
import io.moorage.api.PluginId;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.hosting.SettingChanges;
import io.moorage.server.plugins.LocalAgents;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line's requests reach the plugins of several agents through their data directories. */
class AgentPluginCommandsTest {
    @TempDir
    private Path data;

    private final List<DataLock> locks = new ArrayList<>();

    @AfterEach
    void unlock() throws IOException {
        for (var lock : locks) {
            lock.close();
        }
    }

    private AgentPlugins agent(String name, Map<String, String> settings) throws IOException {
        var directory = Files.createDirectories(data.resolve(name));
        locks.add(DataLock.take(directory));
        var plugins = new AgentPlugins(
                directory,
                Map.of(new PluginId("quiet"), settings),
                List.of(),
                new RuntimeExtensions(
                        new AgentExtensions(directory),
                        new PluginRuntimes(() -> "none", TaskNames.Source.NONE, id -> false)));
        plugins.load();
        return plugins;
    }

    private Path zip() throws IOException {
        var file = data.resolve("quiet.zip");
        var compiled = QuietIsolator.class.getName().replace('.', '/') + ".class";
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("plugin.properties"), "plugin.id=quiet\nplugin.version=1");
            Files.writeString(
                    Files.createDirectories(zip.getPath("classes/META-INF")).resolve("extensions.idx"),
                    QuietIsolator.class.getName());
            Files.createDirectories(zip.getPath("classes/io/moorage/server/agent"));
            Files.copy(Path.of("target/test-classes", compiled), zip.getPath("classes", compiled));
        }
        return file;
    }

    @Test
    void shouldNotFindADeadAgentWhosePidIsReused() throws Exception {
        var invocation = Invocation.ofThisProcess();
        try (var unused = DataLock.take(data)) {
            assertThat(LocalAgents.find(Optional.of(data), invocation).directories())
                    .containsExactly(data);
        }

        Files.writeString(data.resolve("agent.pid"), ProcessHandle.current().pid() + "\n");

        assertThat(LocalAgents.find(Optional.of(data), invocation).directories())
                .isEmpty();
    }

    @Test
    void shouldReportWhichAgentsAcceptedAPlugin() throws Exception {
        var reported = new CompletableFuture<List<AgentPluginStatus>>();
        try (var first = agent("agent-1", Map.of());
                var second = agent("agent-2", Map.of("loud", "true"))) {
            first.start(reported::complete);
            second.start(states -> {});
            var agents = new LocalAgents(data, List.of(data.resolve("agent-1"), data.resolve("agent-2")));
            var install = new RequestSpool.Request(RequestSpool.Action.INSTALL, "quiet", SettingChanges.NONE);

            assertThatThrownBy(() -> agents.send(install, Optional.of(zip()), "Cannot install."))
                    .isInstanceOfSatisfying(FailedException.class, failed -> {
                        assertThat(failed.why()).contains("agent-2", "Unknown setting 'loud'");
                        assertThat(failed.remedy()).contains("succeeded", "agent-1");
                    });

            assertThat(agents.having("quiet").directories()).containsExactly(data.resolve("agent-1"));
            assertThat(reported.get(30, TimeUnit.SECONDS))
                    .extracting(AgentPluginStatus::provides)
                    .containsExactly("isolator quiet");
        }
    }
}
