package io.moorage.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.PluginId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PluginSettingsOptionTest {
    @CommandLine.Command
    static final class Host {
        @CommandLine.Mixin
        PluginSettingsOption plugins = new PluginSettingsOption();
    }

    private static Map<PluginId, Map<String, String>> parse(String... arguments) {
        var host = new Host();
        var line = new CommandLine(host).setUnmatchedArgumentsAllowed(true);
        ConfigFile.apply(line, warning -> {}, arguments);
        line.parseArgs(arguments);
        return host.plugins.byPlugin();
    }

    @Test
    void shouldLetFlagsOverrideTheConfigFile(@TempDir Path directory) throws IOException {
        var file = Files.writeString(
                directory.resolve("config"), "plugin.gpu.a.b=x=y,z\nplugin.gpu.c=1\nplugin.com.acme/d=2\n");

        assertThat(parse("--config", file.toString(), "--set", "gpu.c=3"))
                .isEqualTo(Map.of(
                        new PluginId("gpu"),
                        Map.of("a.b", "x=y,z", "c", "3"),
                        new PluginId("com.acme"),
                        Map.of("d", "2")));
        assertThatThrownBy(() -> parse("--set", "gpu=1")).hasMessage("Invalid plugin setting 'gpu'.");
    }
}
