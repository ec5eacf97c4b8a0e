package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.agent.runtime.fetch.FakeImageStore;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.content.image.ImageConfig;
import io.moorage.testing.Await;
import io.moorage.testing.SmallDocker;
import io.moorage.testkit.runtime.Events;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads stored images into a real engine. Each test has layers of its own, whose file {@code /status} is the exit status. */
@Tag("docker")
class StoredImagesTest {
    private static final Role RED = new Role("red");
    private static final Role BLUE = new Role("blue");
    private static final String ARCHITECTURE =
            ImageConfig.platformOf(System.getProperty("os.arch")).split("/", 2)[1];

    private final String owner = "test-" + UUID.randomUUID();
    private final Events events = new Events();
    private final Map<ContainerId, Role> roles = new ConcurrentHashMap<>();
    private final Set<String> imageIds = new HashSet<>();

    @TempDir
    Path directory;

    private DockerEngine engine;
    private DockerContainerizer runtime;
    private FakeImageStore store;
    private byte[] base;
    private volatile Optional<Blob> pullConfig = Optional.empty();

    @BeforeEach
    void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        store = new FakeImageStore(directory.resolve("cache"));
        base = layer("bin/sh", Files.readAllBytes(TestEngine.busybox().orElseThrow()));
        open();
    }

    private void open() {
        open(DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1"));
    }

    private void open(DockerConfig config) {
        runtime =
                new DockerContainerizer(config.managingDisk(true), List.of(), id -> pullConfig, TaskNames.Source.NONE);
        runtime.imageAccess().findRolesWith(id -> Optional.ofNullable(roles.get(id)));
        runtime.storedImages().connect(store.fetcher.imageDownloads(), store.fetcher.images());
        runtime.recover(List.of(), events);
    }

    @AfterEach
    void stop() throws Exception {
        if (runtime != null) {
            runtime.close();
            TestEngine.sweep(engine, owner);
            for (var id : imageIds) {
                if (isPresent(id)) {
                    engine.streams().removeImageCmd(id).withForce(true).exec();
                }
            }
            engine.close();
        }
    }

    @Test
    void shouldFetchEachLayerOnceAndApplyNoTag() throws Exception {
        var first = add(RED, List.of(base, status(7), status(7)));
        List.of(launch(RED, first.name()), launch(RED, first.name())).forEach(id -> assertExits(id, 7));
        runtime.close();
        open();

        assertExits(launch(RED, add(RED, List.of(base, status(8))).name()), 8);

        assertThat(store.downloaded).containsOnlyOnce(BundleManifest.digest(base));
        for (var id : imageIds) {
            assertThat(LocalImage.of(engine.json("/images/" + id + "/json")).references())
                    .isEmpty();
        }
        store.downloaded.clear();
        assertExits(launch(RED, first.name()), 7);
        assertThat(store.downloaded).isEmpty();
    }

    @Test
    void shouldKeepAnImageAndItsLayersFromOtherRoles() throws Exception {
        var secret = status(7);
        var image = add(RED, List.of(base, secret));
        var id = imageIds.iterator().next();
        assertExits(launch(RED, image.name()), 7);
        runtime.close();
        open();

        assertFails(launch(BLUE, image.name()), "role 'blue' has no such bundle");
        for (var reference : List.of(id, id.substring(7), id.substring(7, 15), id.substring(0, 15))) {
            assertFails(launch(BLUE, reference), "cannot be named by Docker's ID");
        }
        var sameConfig = FakeImageStore.config(ARCHITECTURE, List.of(base, secret));
        assertFails(
                launch(
                        BLUE,
                        store.add(BLUE, sameConfig, List.of(base, status(8))).name()),
                "layer 2 does not match");
        var top = layer("top", new byte[1]);
        var ownConfig = FakeImageStore.config(ARCHITECTURE, List.of(base, secret, top));
        assertFails(
                launch(
                        BLUE,
                        store.add(BLUE, ownConfig, List.of(new byte[0], new byte[0], top))
                                .name()),
                "layer 1 does not match");
        assertThat(isPresent(new ImageConfig(ownConfig).imageId())).isFalse();

        // A role that has the same content runs it.
        assertExits(launch(BLUE, add(BLUE, List.of(base, secret)).name()), 7);
    }

    @Test
    void shouldEvictOnlyAnUnusedImageAndLoadItAgain() throws Exception {
        var image = add(RED, List.of(base, status(7)));
        var task = launch(RED, image.name());
        assertExits(task, 7);
        runtime.remove(task);
        Await.until(
                "the container is removed",
                () -> TestEngine.containersOf(engine, owner).isEmpty());
        var disk = runtime.disk().findRoot().orElseThrow();

        runtime.images().keepImagesOf(() -> List.of(container(task, image.name())));
        assertThat(runtime.images().removeOne(disk, Duration.ZERO)).isFalse();
        runtime.images().keepImagesOf(List::of);
        Await.until("the image is evicted", () -> runtime.images().removeOne(disk, Duration.ofNanos(1)));

        assertThat(isPresent(imageIds.iterator().next())).isFalse();
        assertExits(launch(RED, image.name()), 7);
    }

    @Test
    void shouldPublishAnImageOfTheEngineAndRunItWithoutALoad() throws Exception {
        var loaded = add(RED, List.of(base, status(7), status(7)));
        assertExits(launch(RED, loaded.name()), 7);
        store.downloaded.clear();

        var published = runtime.storedImages().publish(BLUE, imageIds.iterator().next(), line -> {});

        assertExits(launch(BLUE, published.name()), 7);
        assertThat(store.downloaded).isEmpty();
        assertThat(published).isEqualTo(add(BLUE, List.of(base, status(7), status(7))));
    }

    @Test
    void shouldExplainAnotherArchitectureAndALayerThatIsNoArchive() throws Exception {
        var foreign = store.add(RED, FakeImageStore.config("s390x", List.of(base)), List.of(base));

        assertFails(launch(RED, foreign.name()), "built for linux/s390x, and this agent is linux/" + ARCHITECTURE);
        assertThat(store.downloaded).doesNotContain(BundleManifest.digest(base));
        assertFails(
                launch(
                        RED,
                        add(RED, List.of(owner.repeat(20).getBytes(StandardCharsets.UTF_8)))
                                .name()),
                "Docker rejected it");
    }

    @Test
    void shouldContinueALoadForTheNextTaskWhenTheFirstIsKilled() throws Exception {
        var image = add(RED, List.of(base, status(7)));
        var top = BundleManifest.digest(status(7));
        store.stalled.add(top);
        var first = launch(RED, image.name());
        Await.until("the load stalls", () -> store.downloaded.contains(top));
        store.stalled.clear();
        var second = launch(RED, image.name());

        runtime.signal(first, EngineWork.SIGKILL);

        assertThat(events.exited(first).exit()).isInstanceOf(ExitStatus.Signalled.class);
        assertExits(second, 7);
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldFailALoadThatStalls() throws Exception {
        runtime.close();
        open(DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1", Duration.ofSeconds(1)));
        store.stalled.add(BundleManifest.digest(base));

        assertFails(launch(RED, add(RED, List.of(base)).name()), "--pull-stall-timeout");
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    @Tag("registry")
    @Tag("root")
    void shouldMakeRoomForAnImageAndExplainOneThatCannotFit() throws Exception {
        try (var small = new SmallDocker("size=60m")) {
            runtime.close();
            open(DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1")
                    .at(small.host()));
            for (int version = 0; version < 4; version++) {
                var image = add(RED, List.of(base, layer("data" + version, new byte[15 << 20])));
                assertThat(runtime.storedImages().load(RED, image, line -> {})).isEmpty();
            }
            assertThat(small.images()).hasSizeBetween(1, 3);

            // The first fills the disk while it is unpacked, and the second while it arrives.
            for (int mebibytes : List.of(40, 70)) {
                var image = add(RED, List.of(base, layer("data", new byte[mebibytes << 20])));
                assertThat(runtime.storedImages().load(RED, image, line -> {}))
                        .get()
                        .asString()
                        .contains("no space left");
            }
            runtime.close();
            open();
        }
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    @Tag("registry")
    void shouldNotOpenAStoredImageThatAnotherRolePullsWithItsLogin() throws Exception {
        var image = add(RED, List.of(base, status(7)));
        assertExits(launch(RED, image.name()), 7);
        var id = imageIds.iterator().next();
        try (var registry = new LoopbackRegistry(directory, true)) {
            var name = registry.push(engine, id);
            TestEngine.sweep(engine, owner);
            engine.streams().removeImageCmd(name).exec();
            assertExits(launch(RED, image.name()), 7);
            var login = Base64.getEncoder()
                    .encodeToString(("user:" + LoopbackRegistry.PASSWORD).getBytes(StandardCharsets.UTF_8));
            pullConfig = Optional.of(Blob.utf8(
                    "{\"auths\": {\"%s\": {\"auth\": \"%s\"}}}".formatted(DockerConfigFile.registryOf(name), login)));
            assertExits(launch(new Role("green"), name), 7);
            pullConfig = Optional.empty();

            assertFails(launch(BLUE, name), "found no credentials");
            assertFails(launch(BLUE, id), "for an image ID");
            assertExits(launch(RED, image.name()), 7);
        }
    }

    private boolean isPresent(String id) throws EngineUnavailableException {
        return !engine.json("/images/" + id + "/json").isMissingNode();
    }

    private StoredImage add(Role role, List<byte[]> layers) throws IOException {
        var config = FakeImageStore.config(ARCHITECTURE, layers);
        imageIds.add(new ImageConfig(config).imageId());
        return store.add(role, config, layers);
    }

    private byte[] status(int status) throws IOException {
        return layer("status", "exit %d".formatted(status).getBytes(StandardCharsets.UTF_8));
    }

    private byte[] layer(String path, byte[] content) throws IOException {
        var layer = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(layer)) {
            var entry = new TarArchiveEntry(path);
            entry.setSize(content.length);
            entry.setMode(0755);
            entry.setModTime(0);
            entry.setUserName(owner.substring(0, 30));
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
        return layer.toByteArray();
    }

    private void assertExits(ContainerId id, int status) {
        assertThat(events.exited(id).exit()).isEqualTo(new ExitStatus.Exited(status));
    }

    private void assertFails(ContainerId id, String message) {
        assertThat(events.failed(id).sentence()).contains(message);
    }

    private ContainerId launch(Role role, String image) {
        var id = new ContainerId(UUID.randomUUID().toString());
        roles.put(id, role);
        runtime.launch(container(id, image));
        return id;
    }

    private ContainerConfig container(ContainerId id, String image) {
        var task = ExtendedRuntime.shell(". /status")
                .container(Optional.of(new ContainerInfo(
                        image, ContainerInfo.Network.HOST, List.of(), List.of(), List.of(), false, false)))
                .build();
        return new ContainerConfig(
                id, new FrameworkId("f"), task, directory.resolve(id.value()).toString(), new TreeMap<>(), "token");
    }
}
