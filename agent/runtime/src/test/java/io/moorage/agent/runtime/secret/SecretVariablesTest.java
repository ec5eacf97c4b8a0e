package io.moorage.agent.runtime.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.agent.runtime.launch.LaunchPipeline;
import io.moorage.agent.runtime.process.KeeperContainers;
import io.moorage.agent.runtime.process.ProcessConfig;
import io.moorage.agent.runtime.process.ProcessContainerizer;
import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.testkit.runtime.Events;
import io.moorage.testkit.runtime.ExecResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class SecretVariablesTest {
    private static final String VALUE = "two=lines\nof text";
    private static final String WITH_TITLE = "exec perl -e '$0 = q(x) x 99999; system q(echo >ready); sleep 600'";
    private static final String PLAIN = "echo >ready; exec sleep 600";

    @TempDir
    private Path home;

    private final ContainerId id = new ContainerId(UUID.randomUUID().toString());
    private final List<ContainerConfig> launched = new ArrayList<>();
    private TaskSecrets secrets;
    private Containerizer runtime;
    private Events events;

    @BeforeEach
    void startAgent() {
        secrets = new TaskSecrets(home, HostUsers.agentAlone(), new FileUpdates(new AddressBook()));
        runtime = LaunchPipeline.of(
                new ProcessContainerizer(
                        ProcessConfig.in(home.resolve("keeper")),
                        List.of(),
                        secrets.addVariables(() -> "plugins"),
                        secrets::variables),
                secrets.step());
        events = new Events();
        runtime.recover(List.copyOf(launched), events);
    }

    @AfterEach
    void stop() {
        runtime.close();
        KeeperContainers.end(home, launched);
        new SecretFiles(home).retain(List.of());
    }

    @Test
    void shouldOutliveAProcessTitleAndTheAgentButNotTheTask() throws IOException {
        launch(WITH_TITLE, "PW");
        assertThat(Path.of("/proc/" + events.started(id).pid(), "environ"))
                .content()
                .doesNotContain(VALUE);
        assertThat(valueInACommand()).isEqualTo(VALUE);

        runtime.close();
        startAgent();
        assertThat(valueInACommand()).isEqualTo(VALUE);

        runtime.signal(id, 9);
        events.exited(id);
        assertThat(directory()).isEmpty();
    }

    @Test
    void shouldHideThemFromOtherUsers() throws IOException {
        launch(PLAIN, "PW", "db.password");

        try (var files = Files.list(directory().orElseThrow())) {
            assertThat(files.toList())
                    .map(file -> PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .containsExactly("rw-------");
        }
        assertThat(secrets.variables(launched.getFirst())).containsOnlyKeys("PW", "db.password");
    }

    @Test
    void shouldReadThemFromATaskForWhichNoneWereKept() throws IOException {
        launch(PLAIN, "PW");

        new SecretFiles(home).retain(List.of());

        assertThat(valueInACommand()).isEqualTo(VALUE);
    }

    @Test
    void shouldIgnoreADirectoryThatIsNotTheAgents() throws IOException {
        launch(PLAIN, "PW");
        var directory = directory().orElseThrow();
        var moved = Files.move(directory, Path.of(directory + "-moved"));
        Files.createSymbolicLink(directory, moved);

        try {
            assertThat(secrets.variables(launched.getFirst())).isEmpty();
        } finally {
            Files.delete(directory);
        }
    }

    @Test
    void shouldWriteNothingForATaskWithoutSecrets() throws IOException {
        launch(PLAIN);

        assertThat(directory()).isEmpty();
        assertThat(valueInACommand()).isEqualTo("default");
    }

    private void launch(String command, String... variables) {
        secrets.connect((container, wanted) -> Collections.nCopies(wanted.size(), Blob.utf8(VALUE)), Map::of);
        var references = new TreeMap<String, SecretReference>();
        Stream.of(variables).forEach(name -> references.put(name, new SecretReference("pw", Optional.empty())));
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(CommandInfo.shell(command, Map.of()))
                .secrets(references)
                .build();
        launched.add(new ContainerConfig(
                id,
                new FrameworkId("f"),
                task,
                home.resolve("sandbox").toString(),
                new TreeMap<>(Map.of("PATH", "/usr/bin:/bin", "PW", "default")),
                id.value().replace("-", "")));
        runtime.launch(launched.getFirst());
        events.started(id);
        TaskOutput.awaitLine(home.resolve("sandbox/ready"));
    }

    private String valueInACommand() throws IOException {
        var request = ExecResult.shell("printf %s \"$PW\"", Optional.empty());
        long pid = events.started(id).pid();
        return ExecResult.of(runtime.exec(launched.getFirst(), pid, request)).stdout();
    }

    private Optional<Path> directory() throws IOException {
        try (var all = Files.list(Path.of("/dev/shm"))) {
            return all.filter(path -> path.toString().endsWith(id.value())).findFirst();
        }
    }
}
