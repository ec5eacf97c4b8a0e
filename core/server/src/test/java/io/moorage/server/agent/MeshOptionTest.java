package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class MeshOptionTest {
    @TempDir
    private Path data;

    @Test
    void shouldStayInTheMeshWithoutTheFlagUntilItIsNegated() throws Exception {
        assertThat(address()).isEmpty();
        Files.writeString(data.resolve("mesh-address"), "10.213.0.7/16\n");
        installOwnPlugin();

        assertThat(address()).map(MeshAddress::ip).contains("10.213.0.7");
        assertThat(data.resolve("agent-plugins/mesh.zip")).doesNotExist();
        assertThat(address("--no-mesh")).isEmpty();
        assertThat(address()).isEmpty();
    }

    @Test
    void shouldRejectAnAgentWithoutACertificateOrWithADamagedAddress() throws IOException {
        assertThatThrownBy(() -> address("--mesh"))
                .isInstanceOfSatisfying(
                        FailedException.class, e -> assertThat(e.why()).contains("needs a certificate"));

        Files.writeString(data.resolve("mesh-address"), "10.213.200.1/16");

        assertThatThrownBy(this::address)
                .isInstanceOfSatisfying(
                        FailedException.class, e -> assertThat(e.why()).contains("not a mesh address"));
    }

    private void installOwnPlugin() throws IOException {
        var file = Files.createDirectories(data.resolve("agent-plugins")).resolve("own.zip");
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("plugin.properties"), "plugin.id=mesh\nplugin.version=1");
        }
    }

    private Optional<MeshAddress> address(String... flags) throws InterruptedException {
        var masters = new AgentMasters(List.of(new MasterAddress("127.0.0.1", 1)));
        return CommandLine.populateCommand(new MeshOption(), flags)
                .address(data, masters, Optional.empty(), Invocation.ofThisProcess());
    }
}
