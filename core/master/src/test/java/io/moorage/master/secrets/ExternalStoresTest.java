package io.moorage.master.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import io.moorage.master.PluginZips;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExternalStoresTest {
    @Test
    void shouldReadFromAPluginAndReportItsFailures(@TempDir Path dir) throws IOException {
        PluginZips.of("vault", FakeStore.class).writeTo(dir.resolve("vault.zip"));
        try (var stores = new ExternalStores()) {
            stores.load(dir, Map.of());

            assertThat(stores.read(id("/db"))).contains(Blob.utf8("of red"));
            assertThat(stores.read(id("other"))).isEmpty();
            Map.of("large", "larger than", "sealed", "is sealed", "bug", "IllegalStateException")
                    .forEach((name, message) -> assertThatThrownBy(() -> stores.read(id(name)))
                            .hasMessageContaining(message)
                            .hasMessageNotContaining("hunter2"));
        }
    }

    private static SecretId id(String name) {
        return new SecretId(new Role("red"), name);
    }
}
