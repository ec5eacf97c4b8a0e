package io.moorage.plugin.cni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ContainerInfo.PortMapping;
import io.moorage.api.NamedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkConfigsTest {
    private static final String BLUE = """
            {"name": "blue", "plugins": [{"type": "bridge"}, {"type": "portmap", "capabilities": {"portMappings": true}}]}
            """;
    private static final List<PortMapping> PORTS = List.of(new PortMapping(31000, 53, "udp,tcp"));

    @TempDir
    Path directory;

    @Test
    void shouldPassLabelsToEveryPluginAndPortsOnlyToThoseThatMapThem() throws IOException {
        var plugins = configs(BLUE).resolve(new NamedNetwork("blue", new TreeMap<>(Map.of("tier", "web"))), PORTS);

        assertThat(plugins)
                .extracting(plugin -> plugin.at("/args/cni/labels/0/value").asText())
                .containsExactly("web", "web");
        assertThat(plugins.getFirst().has("runtimeConfig")).isFalse();
        assertThat(plugins.getLast().path("runtimeConfig").findValuesAsText("protocol"))
                .containsExactly("udp", "tcp");
        assertThat(plugins.getLast().path("runtimeConfig").findValuesAsText("hostIP"))
                .containsExactly("192.0.2.7", "192.0.2.7");
    }

    @Test
    void shouldRejectHostPortsThatNoPluginMaps() {
        assertThatThrownBy(() -> configs(BLUE.replace("true", "false")).resolve(NamedNetwork.of("blue"), PORTS))
                .hasMessageContaining("Add the 'portmap' plugin");
    }

    @Test
    void shouldRejectPathAsPluginType() throws IOException {
        assertThat(configs(BLUE.replace("bridge", "../bridge")).scan().problems())
                .singleElement()
                .asString()
                .contains("a.conflist", "'type'");
    }

    @Test
    void shouldEitherReadOrReportDamagedFile() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            int start = random.nextInt(BLUE.length());

            var scan = configs(new StringBuilder(BLUE)
                            .delete(start, start + random.nextInt(30))
                            .toString())
                    .scan();

            assertThat(scan.networks().size() + scan.problems().size())
                    .as("seed %d", seed)
                    .isOne();
        }
    }

    private NetworkConfigs configs(String text) throws IOException {
        Files.writeString(directory.resolve("a.conflist"), text);
        return new NetworkConfigs(directory, "192.0.2.7");
    }
}
