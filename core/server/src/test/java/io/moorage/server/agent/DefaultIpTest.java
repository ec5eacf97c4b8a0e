package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.MasterAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultIpTest {
    private static final List<MasterAddress> REMOTE = List.of(new MasterAddress("192.0.2.1", 5050));

    @TempDir
    private Path data;

    @Test
    void shouldFollowTheRouteToARemoteMasterAndRememberItForAStartWithoutNetwork() throws IOException {
        assertThat(DefaultIp.choose(data, REMOTE, masters -> Optional.of("192.0.2.5")))
                .contains("192.0.2.5");
        Files.createDirectory(data.resolve("journal"));

        assertThat(DefaultIp.choose(data, REMOTE, masters -> Optional.of("192.0.2.6")))
                .contains("192.0.2.6");
        assertThat(DefaultIp.choose(data, REMOTE, masters -> Optional.empty())).contains("192.0.2.6");
    }

    @Test
    void shouldStayOnLoopbackWithALocalMasterOrAfterRunningThere() throws IOException {
        assertThat(DefaultIp.choose(
                        data, List.of(new MasterAddress("127.0.0.1", 5050)), masters -> Optional.of("192.0.2.5")))
                .isEmpty();
        Files.createDirectory(data.resolve("journal"));

        assertThat(DefaultIp.choose(data, REMOTE, masters -> Optional.of("192.0.2.5")))
                .isEmpty();
    }
}
