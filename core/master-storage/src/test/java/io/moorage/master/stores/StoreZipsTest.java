package io.moorage.master.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.moorage.api.PluginId;
import io.moorage.api.store.ObjectStore.Entry;
import io.moorage.master.PluginZips;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreZipsTest {
    @TempDir
    private Path data;

    @Test
    void shouldOpenTheStoreAndCallItWithItsClassLoader() throws IOException {
        var loader = Thread.currentThread().getContextClassLoader();

        try (var zips = open("/archive", Map.of())) {
            assertThat(zips.store().list("a")).containsExactly(new Entry("/archive", 0));
            zips.store().put("a", InputStream.nullInputStream(), 0);
            zips.store().delete("a");
            assertThat(zips.store().read("a", 0, 2)).hasSize(2);
        }

        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(loader);
    }

    @ParameterizedTest
    @CsvSource({
        "archive, must be an absolute path",
        "file://archive, The path is relative.",
        "s3://bucket, moor plugin install s3",
        "gs://bucket, moor plugin install ZIP"
    })
    void shouldExplainAnUnusableLocation(String location, String message) {
        assertThatIOException().isThrownBy(() -> open(location, Map.of())).withMessageContaining(message);
    }

    @Test
    void shouldReportAWrongSettingInsteadOfAMissingPlugin() {
        assertThatIOException()
                .isThrownBy(() -> open("/archive", Map.of("colour", "red")))
                .withMessageContaining("colour")
                .withMessageNotContaining("plugin install");
    }

    private StoreZips open(String location, Map<String, String> settings) throws IOException {
        PluginZips.of("probe", LoaderProbeStore.class).writeTo(data.resolve("shipped/probe.zip"));
        return StoreZips.open(
                location,
                data.resolve("stores"),
                List.of(data.resolve("shipped")),
                data.resolve("unpacked"),
                Map.of(new PluginId("probe"), settings));
    }
}
