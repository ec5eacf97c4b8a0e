package io.moorage.plugin.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.moorage.api.PluginId;
import io.moorage.api.settings.Settings;
import io.moorage.api.store.ObjectStore;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.ExtensionZips;
import io.moorage.testing.Await;
import io.moorage.testing.SeaweedFs;
import io.moorage.testkit.store.ObjectStoreContract;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("seaweedfs")
class S3StoreTest extends ObjectStoreContract {
    private static SeaweedFs server;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = new SeaweedFs(directory);
        // The first write makes the server create seven volumes. That takes it up to 15 s, during which writes can
        // fail.
        // The object also keeps the server from deleting the prefix as an empty directory while a test writes below it.
        var store = open(SeaweedFs.BUCKET + "/some/prefix/", server.settings());
        Await.eventually("the server stores objects", () -> {
            store.put("first", new ByteArrayInputStream(new byte[1]), 1);
            return true;
        });
        Await.until("the server has its volumes", () -> Files.exists(directory.resolve(SeaweedFs.BUCKET + "_7.dat")));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    protected ObjectStore open() {
        return open(SeaweedFs.BUCKET + "/some/prefix/", server.settings());
    }

    @Test
    void shouldWorkFromItsZipAndWriteBelowThePrefix(@TempDir Path data) throws IOException {
        Files.copy(Path.of(System.getProperty("s3.zip")), data.resolve("s3.zip"));
        var settings = Map.of(new PluginId("s3"), server.settings());
        var previous = Thread.currentThread().getContextClassLoader();

        try (var zips = new ExtensionZips<>(
                ExtensionKind.OBJECT_STORE, ObjectStore.class, data, List.of(), data.resolve("unpacked"), settings)) {
            var store = zips.find("s3", "s3", ObjectStore::scheme).found().orElseThrow();
            Thread.currentThread().setContextClassLoader(store.getClass().getClassLoader());
            store.open(SeaweedFs.BUCKET + "/team");
            store.put("log", new ByteArrayInputStream(new byte[] {7}), 1);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }

        assertThat(open(SeaweedFs.BUCKET, server.settings()).read("team/log", 0, 2))
                .containsExactly(7);
    }

    @Test
    void shouldReportAWrongSecretWithoutShowingIt() {
        var settings = new HashMap<>(server.settings());
        settings.put("secretAccessKey", "mistyped");
        var store = open(SeaweedFs.BUCKET, settings);

        assertThatIOException()
                .isThrownBy(() -> store.put("log", new ByteArrayInputStream(new byte[1]), 1))
                .withMessageContaining("Status Code: 403")
                .withMessageNotContaining("mistyped");
    }

    @Test
    void shouldNotMistakeAMissingBucketForAMissingObject() {
        var store = open("missing", server.settings());

        assertThatIOException().isThrownBy(() -> store.read("log", 0, 1)).isNotInstanceOf(NoSuchFileException.class);
    }

    private static ObjectStore open(String location, Map<String, String> settings) {
        var store = Settings.configured(new S3Store(), settings);
        store.open(location);
        return store;
    }
}
