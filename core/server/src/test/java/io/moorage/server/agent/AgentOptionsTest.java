package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.MasterAddress;
import io.moorage.server.options.ConfigFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class AgentOptionsTest {
    @TempDir
    Path directory;

    @Test
    void shouldGiveTasksTheAgentsJavaUnlessAFlagOrConfigFileNamesAnother() throws Exception {
        var java =
                Files.createFile(Files.createDirectory(directory.resolve("bin")).resolve("java"));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        var config = Files.writeString(directory.resolve("agent.conf"), "task-java-home=" + directory);
        var relative = Path.of("").toAbsolutePath().relativize(directory);

        assertThat(flags().taskJavaHome()).isEqualTo(Path.of(System.getProperty("java.home")));
        assertThat(flags("--config", config.toString()).taskJavaHome()).isEqualTo(directory);
        assertThat(flags("--task-java-home", relative.toString()).taskJavaHome().normalize())
                .isEqualTo(directory);
    }

    @Test
    void shouldRejectAJavaHomeWithoutJava() {
        assertThatThrownBy(() -> flags("--task-java-home", directory.toString()))
                .hasMessageContainingAll("--task-java-home", directory.toString(), "no executable bin/java");
    }

    @Test
    void shouldGiveEachAgentACacheDirectoryOfItsOwn() {
        var standard = flags("--hadoop-home=").fetcher().apply(directory);
        var shared = flags("--fetcher-cache-dir=/cache", "--fetcher-cache-size=0B", "--hadoop-home=/opt/hadoop")
                .fetcher();

        assertThat(standard.cacheBytes()).isEqualTo(2L << 30);
        assertThat(standard.cacheDirectory()).isEqualTo(directory.resolve("fetcher-cache"));
        assertThat(standard.hadoopHome()).isEmpty();
        assertThat(shared.apply(directory).cacheBytes()).isZero();
        assertThat(shared.apply(directory).hadoopHome()).contains(Path.of("/opt/hadoop"));
        assertThat(shared.apply(directory).cacheDirectory())
                .hasParentRaw(Path.of("/cache"))
                .isNotEqualTo(shared.apply(directory.resolve("other")).cacheDirectory());
    }

    @Test
    void shouldRejectInvalidFetcherOptions() {
        assertThatThrownBy(() -> flags("--fetcher-cache-size=-1GB")).hasMessageContaining("--fetcher-cache-size");
        assertThatThrownBy(() -> flags("--hadoop-timeout=0")).hasMessageContaining("--hadoop-timeout");
    }

    private static AgentFlags flags(String... args) {
        var options = new AgentOptions();
        var command = new CommandLine(options).setUnmatchedArgumentsAllowed(true);
        ConfigFile.apply(command, warning -> {}, args);
        command.parseArgs(args);
        return options.flags(
                new MasterAddress("127.0.0.1", 0), false, Optional.empty(), Optional.empty(), false, Map.of());
    }
}
