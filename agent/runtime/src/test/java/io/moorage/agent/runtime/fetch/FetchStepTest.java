package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.RecordingContainerizer;
import io.moorage.agent.runtime.launch.LaunchPipeline;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FetchUri;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FetchStepTest {
    private static final ContainerId ID = new ContainerId("c");

    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    private final LaunchPipeline containerizer = LaunchPipeline.of(
            new RecordingContainerizer(heard::add),
            new FetchStep(Fetchers.withoutCache(Duration.ofSeconds(30), Map.of()), HostUsers.agentAlone()));

    @TempDir
    private Path directory;

    @BeforeEach
    void begin() {
        containerizer.recover(List.of(), heard::add);
    }

    @AfterEach
    void close() {
        containerizer.close();
    }

    private ContainerConfig config(String... uris) {
        var command = CommandInfo.shell("true", Map.of())
                .fetching(List.of(uris).stream().map(FetchUri::of).toList());
        var task = TaskInfo.process(new TaskId("t"), "t", new AgentId("a"), Resources.NONE, command);
        return new ContainerConfig(
                ID, new FrameworkId("f"), task, directory.resolve("runs/c").toString(), new TreeMap<>(), "");
    }

    private Object next() throws InterruptedException {
        var next = heard.poll(30, TimeUnit.SECONDS);
        return next instanceof ContainerEvent.Progress ? next() : next;
    }

    @Test
    void shouldStartOnceWhatIsAskedForLiesInTheSandbox() throws Exception {
        // given
        var file = Files.writeString(directory.resolve("file"), "x");

        // when
        containerizer.launch(config(file.toString()));
        containerizer.launch(config(file.toString()));

        // then
        assertThat(next()).isInstanceOf(ContainerConfig.class);
        assertThat(directory.resolve("runs/c/file")).hasContent("x");
        containerizer.signal(ID, 15);
        assertThat(next()).as("it was launched once").isEqualTo(15);
    }

    @Test
    void shouldFailWithASentence() throws Exception {
        containerizer.launch(config("/no/such/file"));
        assertThat(next())
                .isInstanceOfSatisfying(
                        ContainerEvent.Failed.class,
                        failed -> assertThat(failed.sentence())
                                .contains(
                                        "container 'c'",
                                        "failed to fetch '/no/such/file'",
                                        "no such file on this host"));
        assertThat(directory.resolve("runs/c/stdout")).isEmptyFile();
        assertThat(directory.resolve("runs/c/stderr")).content().contains("failed to fetch");
    }

    @Test
    void shouldFetchForOneTaskWhileManyOthersWaitForTheirServer() throws Exception {
        try (var silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            // given
            var slow = config("http://127.0.0.1:%d/x".formatted(silent.getLocalPort()));
            for (int i = 0; i < 40; i++) {
                containerizer.launch(new ContainerConfig(
                        new ContainerId("slow" + i),
                        slow.frameworkId(),
                        slow.task(),
                        slow.sandbox() + i,
                        new TreeMap<>(),
                        ""));
            }
            var fast = config(Files.writeString(directory.resolve("file"), "x").toString());

            // when
            containerizer.launch(fast);

            // then
            assertThat(next()).isEqualTo(fast);
        }
    }

    @Test
    void shouldReportProgressDuringALongFetch() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            containerizer.launch(config("http://127.0.0.1:%d/x".formatted(silent.getLocalPort())));

            assertThat(heard.poll(30, TimeUnit.SECONDS))
                    .isEqualTo(new ContainerEvent.Progress(ID, "Preparing (fetch): Fetching the task's files."));
        }
    }

    @Test
    void shouldNeverStartWhatIsKilledWhileAServerIsSilent() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // given
            containerizer.launch(config("http://127.0.0.1:%d/x".formatted(silent.getLocalPort())));
            try (var connection = silent.accept()) {
                // when
                containerizer.signal(ID, 15);

                // then
                assertThat(next())
                        .isInstanceOfSatisfying(
                                ContainerEvent.Exited.class,
                                exited -> assertThat(exited.exit()).isEqualTo(new ExitStatus.Signalled(15)));
                // The read times out unless the fetcher has closed the connection, which ends its thread.
                connection.setSoTimeout(60_000);
                connection.getInputStream().readAllBytes();
            }
        }
        containerizer.signal(ID, 9);
        assertThat(next()).isEqualTo(9);
    }
}
