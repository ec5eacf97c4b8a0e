package io.moorage.agent.runtime.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.RecordingContainerizer;
import io.moorage.agent.runtime.fetch.Fetchers;
import io.moorage.agent.runtime.launch.LaunchPipeline;
import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.ModelSource;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskModel;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.testing.Await;
import io.moorage.testing.FakeModelHub;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Launches tasks whose models come from a hub on loopback. A container's ID is its role, a dash and a number. */
@Tag("slow")
class TaskModelsTest {
    private static final String NAME = "org/model";
    private static final String WEIGHTS = "onnx/my model.bin";
    private static final String TOKEN = "hf_secret";
    private static final int BYTES = 600_000;

    private final byte[] content = new byte[BYTES];
    private final BlockingQueue<Object> outcomes = new LinkedBlockingQueue<>();
    private final RecordingContainerizer recording = new RecordingContainerizer(order -> this.outcomes.add(order));
    private final List<String> progress = new CopyOnWriteArrayList<>();
    private final List<Duration> pauses = new CopyOnWriteArrayList<>();
    private final AtomicInteger secretRequests = new AtomicInteger();
    private final AtomicLong diskBytes = new AtomicLong(1L << 40);
    private final CountDownLatch release = new CountDownLatch(1);

    @TempDir
    private Path directory;

    private FakeModelHub hub;
    private String commit;
    private TaskModels models;
    private Containerizer runtime;
    private Duration stall = Duration.ofSeconds(60);
    private int launches;

    @BeforeEach
    void begin() throws IOException {
        new Random(1).nextBytes(content);
        hub = new FakeModelHub();
        commit = publish(NAME);
        startAgent();
    }

    @AfterEach
    void stop() {
        runtime.close();
        hub.close();
    }

    private String publish(String name) {
        return hub.publish(
                name, Map.of("config.json", new byte[] {'{', '}'}, "empty.json", new byte[0], WEIGHTS, content));
    }

    private void startAgent(ContainerConfig... running) {
        var sources = new TaskModels.Sources(
                id -> Fetchers.withoutCache(stall, Map.of()).transport(id, Optional.empty()),
                Optional.of(hub.url() + "/"),
                (container, references) -> {
                    secretRequests.incrementAndGet();
                    return List.of(Blob.utf8(references.getFirst().name().equals("right") ? TOKEN : "hf_wrong"));
                },
                (time, cause) -> pauses.add(time));
        models = new TaskModels(
                directory.resolve("models"),
                () -> diskBytes.get() - models.cache().usedBytes(),
                sources);
        models.connect(id -> Optional.of(new Role(id.value().split("-", -1)[0])));
        runtime = LaunchPipeline.of(recording, models.step(HostUsers.agentAlone()));
        runtime.recover(List.of(running), event -> {
            if (event instanceof ContainerEvent.Progress report) {
                progress.add(report.message());
            } else {
                outcomes.add(event);
            }
        });
    }

    private static ModelSource source(String url, String pin, String... files) {
        return new ModelSource(url, pin, List.of(files), List.of(), Optional.empty(), Optional.empty());
    }

    private ModelSource model(String... files) {
        return source("hf://" + NAME, commit, files);
    }

    private ContainerConfig launch(String role, ModelSource source, String secret) {
        var id = role + "-" + ++launches;
        var task = TaskInfo.builder(new TaskId(id), new AgentId("a"))
                .models(List.of(
                        new TaskModel("weights", source, Optional.of(secret).filter(name -> !name.isEmpty()))))
                .build();
        var config = new ContainerConfig(
                new ContainerId(id),
                new FrameworkId("f"),
                task,
                directory.resolve(id).toString(),
                new TreeMap<>(),
                "");
        runtime.launch(config);
        return config;
    }

    private ContainerConfig launch(ModelSource source) {
        return launch("red", source, "");
    }

    private <T> T next(Class<T> type) throws InterruptedException {
        var outcome = outcomes.poll(60, TimeUnit.SECONDS);
        assertThat(outcome).isInstanceOf(type);
        return type.cast(outcome);
    }

    private Path mounted() throws InterruptedException {
        return Path.of(next(ContainerConfig.class)
                .task()
                .container()
                .orElseThrow()
                .volumes()
                .getFirst()
                .hostPath());
    }

    private String failure() throws InterruptedException {
        return next(ContainerEvent.Failed.class).sentence();
    }

    private void awaitHalf() {
        Await.until(
                "half of the file",
                () -> progress.stream()
                        .anyMatch(
                                message -> message.matches(
                                        "Preparing \\(models\\): Downloading model 'hf://org/model': 0.3 MiB of 0.6 MiB \\(50 %\\)\\.")));
    }

    private List<String> ranges() {
        return hub.requests().stream()
                .filter(FakeModelHub.Request::toStorage)
                .map(FakeModelHub.Request::range)
                .toList();
    }

    @Test
    void shouldDownloadThePinnedCommitOnceForConcurrentLaunches() throws Exception {
        hub.publish(NAME, Map.of(WEIGHTS, new byte[1]));

        IntStream.range(0, 8).forEach(i -> launch(model()));

        for (int i = 0; i < 8; i++) {
            var files = mounted();
            assertThat(files.resolve(WEIGHTS)).hasBinaryContent(content);
            assertThat(files.resolve("config.json")).hasContent("{}");
            assertThat(files.resolve("empty.json")).isEmptyFile();
        }
        assertThat(hub.downloads(NAME, WEIGHTS)).isEqualTo(1);
        assertThat(Files.getPosixFilePermissions(directory.resolve("models")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void shouldLaunchAfterARestartWithoutTheHubOrTheMaster() throws Exception {
        launch("red", model(), "right");
        var files = mounted();
        int requests = hub.requests().size();

        runtime.close();
        startAgent();

        assertThat(models.cache().ids()).containsExactly(model().cacheId(new Role("red")));
        launch("red", model(), "right");
        assertThat(mounted()).isEqualTo(files);
        assertThat(hub.requests()).hasSize(requests);
        assertThat(secretRequests).hasValue(1);
    }

    @Test
    void shouldResumeInTheNextTaskAfterAKill() throws Exception {
        hub.fail(WEIGHTS, FakeModelHub.halfUntil(release));
        var first = launch(model());
        awaitHalf();
        launch(model());
        assertThat(models.cache().ids()).isEmpty();

        runtime.signal(first.containerId(), 15);

        var both = List.of(next(Object.class), next(Object.class));
        assertThat(both)
                .hasAtLeastOneElementOfType(ContainerEvent.Exited.class)
                .hasAtLeastOneElementOfType(ContainerConfig.class);
        assertThat(ranges()).containsExactly("", "bytes=299999-");
        assertThat(hub.downloads(NAME, "config.json")).isEqualTo(1);
    }

    @Test
    void shouldResumeAfterARestartAndStartAgainIfThePartIsDamaged() throws Exception {
        hub.fail(WEIGHTS, FakeModelHub.halfUntil(release));
        launch(model());
        awaitHalf();
        runtime.close();
        var part = models.cache()
                .of(model().cacheId(new Role("red")))
                .path()
                .resolve("parts")
                .resolve(FakeModelHub.sha256(WEIGHTS.getBytes(StandardCharsets.UTF_8)));
        Files.write(part, new byte[100], StandardOpenOption.WRITE);

        startAgent();
        launch(model());

        assertThat(mounted().resolve(WEIGHTS)).hasBinaryContent(content);
        assertThat(ranges()).containsExactly("", "bytes=299999-", "");
    }

    @Test
    void shouldRetryAStalledDownloadOnAServerThatIgnoresOrRejectsRanges() throws Exception {
        stall = Duration.ofSeconds(1);
        startAgent();
        hub.fail(
                WEIGHTS,
                FakeModelHub.halfUntil(release),
                FakeModelHub.halfUntil(new CountDownLatch(0)),
                FakeModelHub.status(416));

        launch(model());

        assertThat(mounted().resolve(WEIGHTS)).hasBinaryContent(content);
    }

    @Test
    void shouldWaitAsLongAsARateLimitRequests() throws Exception {
        hub.fail(
                WEIGHTS,
                FakeModelHub.status(429, "RateLimit", "\"resolvers\";r=0;t=55"),
                FakeModelHub.status(503, "Retry-After", "7"));

        launch(model());

        assertThat(mounted().resolve(WEIGHTS)).hasBinaryContent(content);
        assertThat(pauses).containsExactly(Duration.ofSeconds(55), Duration.ofSeconds(7));
    }

    @Test
    void shouldGiveUpOnAServerThatKeepsFailing() throws Exception {
        IntStream.range(0, 20).forEach(i -> hub.fail(WEIGHTS, FakeModelHub.status(429)));

        launch(model());

        assertThat(failure())
                .startsWith("Cannot download the model 'hf://org/model': ")
                .contains("429 (rate limit)")
                .doesNotContain("signature");
        assertThat(hub.downloads(NAME, WEIGHTS)).isEqualTo(ModelDownload.ATTEMPTS_MAX);
    }

    @ParameterizedTest
    @CsvSource({"onnx/my model.bin, 600000", "onnx/my model.bin, 700000", "config.json, 2"})
    void shouldNeverMountOrKeepAWrongFile(String file, int bytes) throws Exception {
        hub.fail(file, (exchange, right) -> FakeModelHub.send(exchange, 200, new byte[bytes]));

        launch(model());

        assertThat(failure()).contains("'" + file + "' does not have the expected size and checksum");
        assertThat(models.cache().ids()).isEmpty();
        launch(model());
        assertThat(mounted().resolve(WEIGHTS)).hasBinaryContent(content);
    }

    @Test
    void shouldGiveAGatedModelOnlyToTheRoleWithTheToken() throws Exception {
        hub.gate(NAME, TOKEN);
        launch("red", model(), "right");
        mounted();

        launch("blue", model(), "");
        assertThat(failure()).contains("401", "gated", "add token: {secret: NAME}");
        launch("blue", model(), "wrong");
        assertThat(failure()).contains("403", "gated").doesNotContain("hf_wrong");

        assertThat(hub.requests())
                .filteredOn(FakeModelHub.Request::toStorage)
                .singleElement()
                .matches(request -> request.authorization().isEmpty());
    }

    @Test
    void shouldNameAMissingModelRevisionOrFile() throws Exception {
        launch(source("hf://org/other", commit));
        assertThat(failure()).contains("may not exist or may be private");
        launch(source("hf://" + NAME, "0".repeat(40)));
        assertThat(failure()).contains("the revision does not exist");
        launch(model("*.json", "model.onxx"));
        assertThat(failure()).contains("no file 'model.onxx'");
    }

    @Test
    void shouldDownloadOnlyTheSelectedFiles() throws Exception {
        launch(new ModelSource(
                "hf://" + NAME, commit, List.of("*.json"), List.of("e*"), Optional.of(hub.url()), Optional.empty()));

        assertThat(mounted().toFile().list()).containsExactly("config.json");
    }

    @Test
    void shouldRejectAListingThatLeavesTheDirectory() throws Exception {
        for (var path : List.of("../../../escaped", directory.resolve("escaped").toString(), "a\nb")) {
            launch(source("hf://org/bad", hub.publish("org/bad", Map.of(path, content))));

            assertThat(failure()).contains("unsafe path").doesNotContain("\n");
        }
        assertThat(directory.toFile().list()).as("only the sandboxes").containsOnly("red-1", "red-2", "red-3");
    }

    @Test
    void shouldVerifyAFileFromAWebServer() throws Exception {
        var url = "%s/org/web/resolve/%s/m.gguf?signature=private"
                .formatted(hub.url(), hub.publish("org/web", Map.of("m.gguf", content)));

        launch(source(url, "0".repeat(64)));
        assertThat(failure()).contains("checksum").doesNotContain("private");

        hub.fail("m.gguf", FakeModelHub.halfUntil(new CountDownLatch(0)));
        launch(source(url, FakeModelHub.sha256(content)));
        assertThat(mounted().resolve("m.gguf")).hasBinaryContent(content);
        assertThat(ranges()).endsWith("bytes=299999-");
    }

    @Test
    void shouldStopAResponseWithoutASizeBeforeItFillsTheDisk() throws Exception {
        diskBytes.set(10 << 20);
        hub.fail("m.gguf", (exchange, right) -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[20 << 20]);
        });

        launch(source(
                "%s/org/web/resolve/%s/m.gguf".formatted(hub.url(), hub.publish("org/web", Map.of("m.gguf", content))),
                "0".repeat(64)));

        assertThat(failure()).contains("the agent's disk lacks");
        assertThat(models.cache().usedBytes()).isLessThanOrEqualTo(10 << 20);
    }

    @Test
    void shouldMakeRoomOnlyByRemovingModelsThatNoTaskUses() throws Exception {
        diskBytes.set(BYTES * 3 / 2);
        var other = source("hf://org/other", publish("org/other"));
        var running = launch(model());
        var files = mounted();
        runtime.close();
        startAgent(running);

        launch(other);
        assertThat(failure()).contains("the agent's disk lacks 0.3 MiB");
        assertThat(hub.downloads("org/other", WEIGHTS)).isZero();
        assertThat(models.cache().removeOne(directory))
                .as("the failed download")
                .isTrue();
        assertThat(models.cache().removeOne(directory)).isFalse();
        assertThat(files).exists();

        recording.exit(running.containerId());
        assertThat(outcomes.take()).isInstanceOf(ContainerEvent.Exited.class);
        launch(other);

        assertThat(mounted().resolve(WEIGHTS)).exists();
        assertThat(files).doesNotExist();
        assertThat(models.cache().ids()).containsExactly(other.cacheId(new Role("red")));
    }

    @Test
    void shouldDeleteWhatAnInterruptedRemovalHasLeft() throws Exception {
        var left = List.of(directory.resolve("models/trash-1/files"), directory.resolve("models/tmp-1/files"));
        for (var files : left) {
            Files.writeString(Files.createDirectories(files).resolve("model.bin"), "weights");
            Files.setPosixFilePermissions(files, PosixFilePermissions.fromString("r-xr-xr-x"));
        }

        assertThat(models.cache().usedBytes()).isZero();
        assertThat(directory.resolve("models")).isEmptyDirectory();
    }

    @Test
    void shouldReplaceAFileThatChangedOnTheAgent() throws Exception {
        launch(model());
        var file = mounted().resolve(WEIGHTS);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        Files.writeString(file, "damaged");

        launch(model());

        assertThat(mounted().resolve(WEIGHTS)).hasBinaryContent(content);
        assertThat(hub.downloads(NAME, "config.json")).isEqualTo(1);
    }
}
