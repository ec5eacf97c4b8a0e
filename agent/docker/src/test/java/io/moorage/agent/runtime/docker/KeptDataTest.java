package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.command.BuildImageResultCallback;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.KeptDataRequest;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TemporaryMount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.Events;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What a service writes to an image's volume or an upload, with a real engine. */
@Tag("docker")
@Execution(ExecutionMode.CONCURRENT)
class KeptDataTest {
    private static final String LIST = "cd /data; grep -r . . | sort";
    private static final String UNTIL_STOPPED = "echo ready; while :; do sleep 0.1; done";

    @TempDir
    Path directory;

    private final String owner = "test-" + UUID.randomUUID();
    private final Events events = new Events();
    private final List<String> images = new ArrayList<>();
    private volatile Duration later = Duration.ZERO;
    private volatile Role role = new Role("shop");
    private DockerEngine engine;
    private DockerContainerizer runtime;

    @BeforeEach
    void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        TestEngine.image(engine);
        startAgent(List.of());
    }

    private void startAgent(List<ContainerConfig> known) {
        runtime = new DockerContainerizer(
                DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1"),
                List.of(),
                id -> Optional.empty(),
                TaskNames.Source.NONE,
                () -> Instant.now().plus(later));
        runtime.imageAccess().findRolesWith(id -> Optional.of(role));
        runtime.recover(known, events);
    }

    @AfterEach
    void stop() throws Exception {
        if (runtime != null) {
            runtime.close();
            TestEngine.sweep(engine, owner);
            for (var volume : volumes()) {
                new DataVolumes(engine, owner).remove(volume);
            }
            images.reversed()
                    .forEach(image -> engine.streams()
                            .removeImageCmd(image)
                            .withForce(true)
                            .exec());
            engine.close();
        }
    }

    @Test
    void shouldKeepTheVolumeOfAContainerFromTheLastReleaseWhenItStops() throws Exception {
        var image = image("echo 1 >seed");
        var earlier = startedByEarlierAgent(image);

        terminate(earlier);
        Await.until(
                "the container is removed",
                () -> EngineState.ask(engine, ContainerLabels.name(owner, earlier.containerId()))
                        instanceof EngineState.Absent);
        later = LeftData.RESTART_TIME;
        var volume = awaitLeftData().volume();

        role = new Role("other");
        assertThat(run(task(image, LIST))).containsExactly("./seed:1");
        role = new Role("shop");
        assertThat(run(task(image, LIST))).containsExactly("./last:late", "./seed:1", "./table:row");
        later = Duration.ofDays(2);
        Await.until("the volume expires", () -> !new DataVolumes(engine, owner).exists(volume));
    }

    @Test
    void shouldCopyTheVolumeOfARunningContainerFromTheLastReleaseAndReportItsLaterWrites() throws Exception {
        var image = image("echo 1 >seed");
        var earlier = startedByEarlierAgent(image);

        var successor = task(image, LIST + "; " + UNTIL_STOPPED, request(List.of(earlier), List.of()), List.of());
        assertThat(awaitReady(successor)).containsExactly("./seed:1", "./table:row", "ready");
        terminate(earlier);

        var left = awaitLeftData();
        assertThat(left.superseded()).isTrue();
        later = Duration.ofDays(2);
        Await.until("the volume expires", () -> !new DataVolumes(engine, owner).exists(left.volume()));
    }

    @Test
    void shouldKeepTheDataOfAServiceThatLeavesTheDefaultRole() throws Exception {
        var image = image("echo 1 >seed");
        role = Role.DEFAULT;
        run(task(image, "echo row >/data/table"));

        role = new Role("stateful");
        assertThat(run(task(image, LIST))).containsExactly("./seed:1", "./table:row");
    }

    @Test
    void shouldKeepAnImagesVolumeThroughRestartsAndThenForADay() throws Exception {
        var image = image("echo 1 >seed; chown -R 70:70 .; chmod 700 .");
        assertThat(run(task(image, "stat -c '%u %a' /data; echo row >/data/table; " + LIST)))
                .containsExactly("70 700", "./seed:1", "./table:row");
        var first = volumes();

        runtime.close();
        startAgent(List.of());
        assertThat(run(task(image, LIST))).containsExactly("./seed:1", "./table:row");
        assertThat(volumes()).as("without a copy").isEqualTo(first);
        role = new Role("other");
        assertThat(run(task(image, LIST))).containsExactly("./seed:1");

        later = LeftData.RESTART_TIME;
        Await.until("the unchanged volume is deleted", () -> volumes().equals(first));
        assertThat(awaitLeftData()).satisfies(left -> {
            assertThat(left.role().value() + left.workload() + left.path()).isEqualTo("shop/db/data");
            assertThat(left.volume()).isEqualTo(first.getFirst());
            assertThat(left.until()).isAfter(Instant.now().plus(Duration.ofHours(23)));
        });
        later = Duration.ofDays(1);
        Await.until("the volume is deleted", () -> volumes().isEmpty());
        assertThat(runtime.leftData().entries()).isEmpty();
    }

    @Test
    void shouldCopyTheDataOfARunningPredecessorAndReportItsLaterWrites() throws Exception {
        var image = image(":");
        var old = task(
                image,
                "cd /data; echo row >table; ln table twin; ln -s /etc other; echo ü >ü; chown 70 table; chmod 640 table;"
                        + "trap 'echo late >>table; exit 0' TERM; " + UNTIL_STOPPED);
        awaitReady(old);
        runtime.close();
        startAgent(List.of(old));

        var replacement = task(
                image,
                "cd /data; stat -c '%u %a %h' table; readlink other; cat ü; echo new >>table; trap 'exit 0' TERM; "
                        + UNTIL_STOPPED,
                request(List.of(old), List.of()),
                List.of());
        assertThat(awaitReady(replacement)).containsExactly("70 640 2", "/etc", "ü", "ready");
        assertThat(terminate(old)).as("it was resumed").isEqualTo(new ExitStatus.Exited(0));

        var left = awaitLeftData();
        assertThat(left.superseded()).isTrue();
        assertThat(read(left.volume(), "table")).isEqualTo("row\nlate\n");
        terminate(replacement);
        assertThat(run(task(image, "cat /data/table"))).containsExactly("row", "new");
    }

    @Test
    void shouldDeleteThePredecessorsDataIfTheCopyHasAllOfIt() throws Exception {
        var image = image(":");
        var old = task(image, "echo row >/data/table; trap 'exit 0' TERM; " + UNTIL_STOPPED);
        awaitReady(old);
        awaitReady(task(image, UNTIL_STOPPED, request(List.of(old), List.of()), List.of()));

        terminate(old);

        Await.until("one volume remains", () -> volumes().size() == 1);
        assertThat(runtime.leftData().entries()).isEmpty();
    }

    @Test
    void shouldWaitForWhatAStoppingPredecessorSaves() throws Exception {
        var image = image(":");
        var old = task(image, "trap 'sleep 1; echo saved >/data/dump; exit 0' TERM; " + UNTIL_STOPPED);
        awaitReady(old);

        runtime.signal(old.containerId(), 15);

        assertThat(run(task(image, LIST, request(List.of(), List.of(old)), List.of())))
                .containsExactly("./dump:saved");
    }

    @Test
    void shouldFollowTheImageUnlessThatWouldMixItWithWrittenFiles() throws Exception {
        run(task(image("echo 1 >code; echo 1 >old; echo 1 >db"), "echo row >/data/db; echo a >/data/own"));

        assertThat(run(task(image("echo 2 >code; echo 1 >db"), LIST)))
                .containsExactly("./code:2", "./db:row", "./own:a");
        assertThat(run(task(image("echo 3 >code; echo 3 >db"), LIST)))
                .containsExactly("./code:2", "./db:row", "./own:a");
    }

    @Test
    void shouldFollowAnUploadAndKeepWhatWasWrittenInIt() throws Exception {
        run(upload(
                "cd /data; echo row >db; mkdir media; echo a >media/a; echo b >lib/b; rm installer",
                Map.of("code", "1", "db", "empty", "installer", "1", "lib/old", "1", "gone/old", "1")));

        assertThat(run(upload(
                        LIST + "; ls -d */", Map.of("code", "2", "db", "empty", "installer", "1", "new/file", "2"))))
                .containsExactly(
                        "./code:2", "./db:row", "./lib/b:b", "./media/a:a", "./new/file:2", "lib/", "media/", "new/");
        Await.until("the old volume is deleted", () -> volumes().size() == 1);

        assertThat(run(upload("cat /data/db /data/media/a", Map.of("code", "2", "db", "other"))))
                .containsExactly("other", "a");
        Await.until(
                "the replaced file is reported",
                () -> runtime.leftData().entries().stream().anyMatch(left -> left.superseded()));
        var left = runtime.leftData().entries().stream()
                .filter(LeftData.Entry::superseded)
                .findAny()
                .orElseThrow();
        assertThat(read(left.volume(), "db")).isEqualTo("row\n");
    }

    @Test
    void shouldLeaveATemporaryDirectoryAndATaskWithoutARequestAlone() throws Exception {
        var image = image(":");
        var temporary = new ContainerInfo.Volume(
                "", "/data", false, Optional.of(new TemporaryMount(TemporaryMount.Type.IMAGE, "")));

        run(task(image, "touch /data/a", request(List.of(), List.of()), List.of(temporary)));
        run(task(image, "touch /data/a", TaskSettings.NONE, List.of()));

        assertThat(volumes()).isEmpty();
    }

    @Test
    void shouldRejectAnImageWithTooManyVolumes() throws Exception {
        var paths = IntStream.rangeClosed(1, KeptDirectory.IMAGE_VOLUMES_MAX)
                .mapToObj(i -> "/v" + i)
                .collect(Collectors.joining(" "));
        var container = task(image(":\nVOLUME %s\nRUN :".formatted(paths)), ":");

        runtime.launch(container);

        assertThat(events.failed(container.containerId()).sentence()).contains("more than 64 volumes");
    }

    private LeftData.Entry awaitLeftData() {
        Await.until("data is reported", () -> !runtime.leftData().entries().isEmpty());
        assertThat(runtime.leftData().entries()).hasSize(1);
        return runtime.leftData().entries().getFirst();
    }

    private List<String> volumes() throws EngineUnavailableException {
        return new DataVolumes(engine, owner).all();
    }

    private String read(String volume, String file) throws Exception {
        var text = new StringBuilder();
        new VolumeArchives(engine, owner, TestEngine.IMAGE)
                .read(VolumeArchives.Tree.ofVolume(volume), (name, entry, content) -> {
                    if (name.equals(file)) {
                        text.append(new String(content.readAllBytes(), StandardCharsets.UTF_8));
                    }
                });
        return text.toString();
    }

    private String image(String initialFiles) throws IOException {
        var context = Files.createTempDirectory(directory, "image");
        Files.writeString(
                context.resolve("Dockerfile"),
                "FROM %s\nRUN mkdir /data; cd /data; %s; : %s\nVOLUME /data\n"
                        .formatted(TestEngine.IMAGE, initialFiles, owner));
        images.add(engine.streams()
                .buildImageCmd(context.toFile())
                .withNetworkMode("none")
                .exec(new BuildImageResultCallback())
                .awaitImageId());
        return images.getLast();
    }

    /** Starts a service's container as an agent of release 0.5 did, and a new agent that finds it. */
    private ContainerConfig startedByEarlierAgent(String image) throws Exception {
        runtime.close();
        var plain = task(image, UNTIL_STOPPED, TaskSettings.NONE, List.of());
        var container = plain.withTask(plain.task().toBuilder()
                .command(CommandInfo.shell(UNTIL_STOPPED, Map.of("MARATHON_APP_ID", "/db")))
                .build());
        Files.createDirectories(Path.of(container.sandbox()));
        var labels = ContainerLabels.of(owner, container);
        labels.remove(ContainerLabels.KEEPS_DATA);
        var name = ContainerLabels.name(owner, container.containerId());
        engine.call(docker -> docker.createContainerCmd(image)
                .withName(name)
                .withLabels(labels)
                .withNetworkDisabled(true)
                .withCmd("sh", "-c", "trap 'echo late >/data/last; exit' TERM; echo row >/data/table; " + UNTIL_STOPPED)
                .exec());
        engine.call(docker -> docker.startContainerCmd(name).exec());
        startAgent(List.of(container));
        events.started(container.containerId());
        Await.until("the task is ready", () -> output(container).contains("ready"));
        return container;
    }

    private ContainerConfig upload(String line, Map<String, String> files) throws IOException {
        var volume = new ContainerInfo.Volume(
                "upload", "/data", false, Optional.of(new TemporaryMount(TemporaryMount.Type.UPLOAD, "")));
        var container = task(TestEngine.IMAGE, line, request(List.of(), List.of()), List.of(volume));
        for (var file : files.entrySet()) {
            var path = Path.of(container.sandbox(), "upload", file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue() + "\n");
        }
        return container;
    }

    private static TaskSettings request(List<ContainerConfig> outdated, List<ContainerConfig> stopping) {
        return TaskSettings.NONE.withKeptData(
                new KeptDataRequest("/db", "key", "1", !outdated.isEmpty(), ids(outdated), ids(stopping)));
    }

    private static List<String> ids(List<ContainerConfig> containers) {
        return containers.stream()
                .map(container -> container.task().taskId().value())
                .toList();
    }

    private ContainerConfig task(String image, String line) {
        return task(image, line, request(List.of(), List.of()), List.of());
    }

    private ContainerConfig task(String image, String line, TaskSettings settings, List<ContainerInfo.Volume> volumes) {
        var id = UUID.randomUUID().toString();
        var task = TaskInfo.builder(new TaskId(id), new AgentId("a"))
                .resources(Resources.of(0.1, 64, 0))
                .command(CommandInfo.shell(line, Map.of()))
                .settings(settings)
                .container(Optional.of(new ContainerInfo(
                        image, ContainerInfo.Network.NONE, List.of(), volumes, List.of(), false, false)))
                .build();
        return new ContainerConfig(
                new ContainerId(id),
                new FrameworkId("f"),
                task,
                directory.resolve(id + "/runs/" + id).toString(),
                new TreeMap<>(),
                id.replace("-", ""));
    }

    private List<String> run(ContainerConfig container) throws IOException {
        runtime.launch(container);
        assertThat(events.exited(container.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
        runtime.remove(container.containerId());
        Await.until(
                "the container is removed",
                () -> EngineState.ask(engine, ContainerLabels.name(owner, container.containerId()))
                        instanceof EngineState.Absent);
        return output(container);
    }

    private List<String> awaitReady(ContainerConfig container) throws IOException {
        runtime.launch(container);
        events.started(container.containerId());
        Await.until("the task is ready", () -> output(container).contains("ready"));
        return output(container);
    }

    private ExitStatus terminate(ContainerConfig container) {
        runtime.signal(container.containerId(), 15);
        var exit = events.exited(container.containerId()).exit();
        runtime.remove(container.containerId());
        return exit;
    }

    private static List<String> output(ContainerConfig container) throws IOException {
        var file = Path.of(container.sandbox(), "stdout");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
