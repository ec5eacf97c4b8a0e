package io.moorage.master;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.PluginId;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.history.module.HistoryModule;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.restore.FileRestore;
import io.moorage.master.server.HttpConfig;
import io.moorage.master.storage.StorageModule;
import io.moorage.master.stores.UnusableStoreException;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The locations of the stores as settings of the cluster. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class StoreSettingsTest {
    private static final String LOG = "tasks/day/task/stdout";
    private static final String CHECKPOINT = "checkpoints/files/engine/1";

    @TempDir
    Path home;

    @Test
    void shouldMoveTheDefaultStoreAndKeepItsLocationAcrossARestartAndARestore() throws Exception {
        var backup = home.resolve("backup");
        try (var master = start("m", Map.of())) {
            assertThat(master.master.kernel.archivesLogs()).isTrue();
            put(archive(master), LOG);
            put(bundles(master), CHECKPOINT);
            Files.createFile(home.resolve("file"));

            assertThat(set(master, "archive", home + "/file/a")).startsWith("409");
            assertThat(set(master, "archive", "relative")).startsWith("400");
            assertThat(set(master, "archive", "s3://bucket")).startsWith("409").contains("moor plugin install s3");
            assertThat(set(master, "archive", home + "/a")).startsWith("200").contains("moves it");

            awaitLog(master);
            assertThat(bundles(master).read(CHECKPOINT, 0, 99)).asString(UTF_8).isEqualTo(CHECKPOINT);
            assertThat(home.resolve("a/tasks/day/task")).isNotEmptyDirectory();
            assertThat(change(master, JsonObject.of("unset", JsonArray.of("archive"))))
                    .startsWith("409");
            master.send(post(master, "/moorage/v1/backup", ""), HttpResponse.BodyHandlers.ofFile(backup));
        }
        try (var master = start("m", Map.of())) {
            awaitLog(master);
        }

        var key = RecoveryKey.of(ClusterSecret.read(home.resolve("m/secret")));
        FileRestore.restore(backup, key, home.resolve("same"), Instant.now());
        try (var master = start("same", Map.of())) {
            awaitLog(master);
        }
        Files.move(home.resolve("a"), home.resolve("copy"));
        FileRestore.restore(backup, key, home.resolve("other"), Instant.now());
        try (var master = start("other", Map.of("archive", home + "/copy"))) {
            awaitLog(master);
        }
    }

    @Test
    void shouldPauseUntilTheOperatorHasCopiedTheStore() throws IOException {
        try (var master = start("m", Map.of("archive", home + "/a"))) {
            put(archive(master), LOG);
            put(bundles(master), "checkpoints/directories/engine");
            copy("a", "stale");

            assertThat(set(master, "archive", home + "/stale"))
                    .startsWith("409")
                    .contains("may lack newer");
            assertThat(set(master, "bundles", home + "/c")).startsWith("409").contains("Stop the masters");
            assertThat(set(master, "history-days", "0")).startsWith("400");
            assertThat(set(master, "backups", home + "/d")).startsWith("200").contains("Earlier backups stay");
            assertThat(set(master, "archive", home + "/b")).startsWith("200").contains("until you have copied");
            assertThatThrownBy(() -> put(archive(master), LOG)).hasMessageContaining("store is missing");

            copy("a", "b");
            awaitLog(master);
            Files.createSymbolicLink(home.resolve("link"), home.resolve("b"));
            assertThat(set(master, "archive", home + "/link")).startsWith("200").doesNotContain("paused");
            awaitLog(master);
            assertThat(set(master, "backups", home + "/link")).startsWith("200");
            assertThat(set(master, "archive", home + "/b")).contains("Backups still go to");
        }
    }

    @Test
    void shouldUseTheStoreAndItsPluginsSettingsWhenAMasterWithoutFlagsLeads() throws IOException {
        var plugin = Map.of(new PluginId("directory"), Map.of("below", "k4711 \\ ="));
        var flagged = config("m", Map.of("archive", home + "/a"))
                .withPlugins(new MasterConfig.Plugins(List.of(), Map.of(), plugin));
        try (var master = RunningMaster.start(flagged)) {
            put(archive(master), LOG);
            awaitStoredFlags(master);
        }

        try (var master = start("m", Map.of())) {
            awaitLog(master);
            assertThat(home.resolve("a/k4711 \\ =/tasks")).exists();
            assertThat(master.get("/moorage/v1/settings").body())
                    .contains(home + "/a")
                    .doesNotContain("k4711");
        }
    }

    @Test
    void shouldKeepAHistoryForAnArchiveThatIsAddedLater() throws IOException {
        try (var master = start("m", Map.of("history-days", "0"))) {
            assertThat(master.master.kernel.archivesLogs()).isFalse();
            assertThat(master.master
                            .module(HistoryModule.class)
                            .tasks()
                            .config()
                            .ageMax())
                    .isZero();
            awaitStoredFlags(master);
        }

        try (var master = start("m", Map.of("archive", home + "/a"))) {
            assertThat(master.master.kernel.archivesLogs()).isTrue();
            assertThat(master.master
                            .module(HistoryModule.class)
                            .tasks()
                            .config()
                            .ageMax())
                    .hasDays(1);
            assertThat(master.get("/moorage/v1/settings").body()).contains("lasts one day despite");
        }
    }

    @Test
    void shouldMoveAndEncryptWhatThePreviousReleaseStored() throws IOException {
        var longName = "checkpoints/files/engine/" + "x".repeat(200);
        plant("m/store", longName, longName);
        plant("a", CHECKPOINT, CHECKPOINT);
        plant("a", "checkpoints/directories/engine", "*\n0123456789abcdef\nanother cluster");

        try (var master = start("m", Map.of("archive", home + "/a"))) {
            Await.eventually("the pass is done", () -> Files.exists(home.resolve("m/store-encrypted")));

            assertThat(home.resolve("a").resolve(CHECKPOINT)).doesNotExist();
            assertThat(home.resolve("a").resolve(longName)).doesNotExist();
            assertThat(home.resolve("a/checkpoints/directories/engine")).doesNotExist();
            for (var key : List.of(CHECKPOINT, longName)) {
                assertThat(bundles(master).read(key, 0, 999)).asString(UTF_8).isEqualTo(key);
            }
        }
    }

    /** Each master has its own key, because they have no cluster secret. */
    @Test
    void shouldEncryptWhileAMasterIsDownAndWaitForTheKeyOnANewOne() throws IOException {
        var addresses = Stream.generate(Ports::masterAddress)
                .limit(3)
                .map(MasterAddress::parse)
                .toList();
        var masters = new ArrayList<RunningMaster>();
        try {
            for (var address : addresses) {
                if (masters.size() == 2) {
                    Await.eventually("a master leads", () -> leader(masters).isPresent());
                    put(archive(leader(masters).orElseThrow()), LOG);
                    assertThat(home.resolve("a").resolve(LOG)).doesNotExist();
                }
                var config = config("m" + address.port(), Map.of("archive", home + "/a"))
                        .listeningOn(HttpConfig.on(address.host(), address.port()));
                masters.add(new RunningMaster(Master.start(config.among(addresses))));
            }

            Await.eventually(
                    "the new master has the registry",
                    () -> masters.getLast().master.kernel.context().loop().registryCaughtUp());
            assertThat(archive(masters.getLast()).read(LOG, 0, 99))
                    .asString(UTF_8)
                    .isEqualTo(LOG);
        } finally {
            masters.forEach(RunningMaster::close);
        }
    }

    private static Optional<RunningMaster> leader(List<RunningMaster> masters) {
        return masters.stream()
                .filter(master ->
                        master.master.kernel.context().loop().published().leads())
                .findFirst();
    }

    private void plant(String store, String key, String content) throws IOException {
        var file = home.resolve(store).resolve(key);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
    }

    private RunningMaster start(String directory, Map<String, String> flags) throws IOException {
        return RunningMaster.start(config(directory, flags));
    }

    private MasterConfig config(String directory, Map<String, String> flags) throws IOException {
        var zip = home.resolve(directory).resolve("stores/directory.zip");
        PluginZips.of("directory", FileStorePlugin.class).writeTo(zip);
        return RunningMaster.config(home.resolve(directory), Map.of()).withSettings(flags);
    }

    private void copy(String from, String to) throws IOException {
        try (var files = Files.walk(home.resolve(from))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var target = home.resolve(to).resolve(home.resolve(from).relativize(file));
                Files.createDirectories(target.resolveSibling(""));
                Files.copy(file, target);
            }
        }
    }

    private static void awaitStoredFlags(RunningMaster master) {
        Await.eventually("the flags are stored", master::hasStoredSettings);
    }

    private static void awaitLog(RunningMaster master) {
        Await.eventually("the log can be read", () -> {
            try {
                return new String(archive(master).read(LOG, 0, 99), UTF_8).equals(LOG);
            } catch (UnusableStoreException paused) {
                return false;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static ObjectStore archive(RunningMaster master) {
        return master.master.module(StorageModule.class).stores().archive();
    }

    private static ObjectStore bundles(RunningMaster master) throws IOException {
        return master.master.module(StorageModule.class).stores().bundles().get();
    }

    private static void put(ObjectStore store, String key) throws IOException {
        var content = key.equals(LOG) || key.equals(CHECKPOINT) ? key : "*\n0123456789abcdef\nanother cluster";
        store.put(key, new ByteArrayInputStream(content.getBytes(UTF_8)), content.length());
    }

    private static String set(RunningMaster master, String name, String value) {
        return change(master, JsonObject.of("set", JsonObject.of(name, value)));
    }

    private static String change(RunningMaster master, JsonObject body) {
        var response = master.send(post(master, "/moorage/v1/settings", body.encode()));
        return response.statusCode() + " " + response.body();
    }

    private static HttpRequest.Builder post(RunningMaster master, String path, String body) {
        return HttpRequest.newBuilder(master.uri(path))
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
    }
}
