package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultHostnameTest {
    private static final DefaultHostname UNRESOLVED = new DefaultHostname("host1", false);

    @TempDir
    private Path data;

    @Test
    void shouldUseTheKernelsNameAtEveryStartOfANewAgent() throws IOException {
        assertThat(UNRESOLVED.choose(data, false)).isEqualTo("host1");
        Files.createDirectory(data.resolve("journal"));
        assertThat(UNRESOLVED.choose(data, false)).isEqualTo("host1");
    }

    @Test
    void shouldKeepTheNameOfAnEarlierReleasesAgentUntilTheHostResolvesOnce() throws IOException {
        Files.createDirectory(data.resolve("journal"));

        assertThat(UNRESOLVED.choose(data, false)).isEqualTo("localhost");
        assertThat(new DefaultHostname("host1", true).choose(data, false)).isEqualTo("host1");
        assertThat(UNRESOLVED.choose(data, false)).isEqualTo("host1");
    }

    @Test
    void shouldGiveAClusterOnLoopbackANameThatResolves() {
        assertThat(UNRESOLVED.choose(data, true)).isEqualTo("localhost");
    }
}
