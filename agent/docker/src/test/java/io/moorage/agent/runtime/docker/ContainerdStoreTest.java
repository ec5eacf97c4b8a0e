package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerdStoreTest {
    private static final String STORE = "io.containerd.snapshotter.v1";
    private static final String SYSTEM = "/run/containerd/containerd.sock";

    @TempDir
    Path directory;

    @Test
    void shouldFindTheDirectoryOfTheHostsContainerd() throws IOException {
        var config = directory.resolve("config.toml");
        assertThat(ContainerdStore.root(info(STORE, SYSTEM), config)).contains(Path.of("/var/lib/containerd"));

        Files.writeString(config, "#root = \"/old\"\n[plugins.x]\n  root = \"/plugin\"\n");
        assertThat(ContainerdStore.root(info(STORE, SYSTEM), config)).contains(Path.of("/var/lib/containerd"));

        Files.writeString(config, "version = 2\nroot = '/mnt/images'\n[grpc]\naddress = '/run/other.sock'\n");
        assertThat(ContainerdStore.root(info(STORE, "/run/other.sock"), config)).contains(Path.of("/mnt/images"));
    }

    @Test
    void shouldLeaveTheImagesInDockersDirectoryOtherwise() throws IOException {
        var config = directory.resolve("config.toml");

        assertThat(ContainerdStore.root(info("extfs", SYSTEM), config)).isEmpty();
        assertThat(ContainerdStore.root(info(STORE, "/var/run/docker/containerd/containerd.sock"), config))
                .isEmpty();
    }

    private static JsonNode info(String driver, String address) throws IOException {
        return new ObjectMapper()
                .readTree("{\"DriverStatus\":[[\"driver-type\",\"%s\"]],\"Containerd\":{\"Address\":\"%s\"}}"
                        .formatted(driver, address));
    }
}
