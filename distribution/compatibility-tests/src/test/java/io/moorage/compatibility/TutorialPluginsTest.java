package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.hosting.ApiLinkage;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.UnpackedZips;
import io.moorage.testkit.SchedulerHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The zips that the previous release built from its tutorials, with this version's API. */
class TutorialPluginsTest {
    @TempDir
    private Path unpacked;

    static Path zip(String id) {
        return Release.last().fixture("tutorials/%s.zip".formatted(id)).toAbsolutePath();
    }

    private LoadedPlugin load(String id, ExtensionKind kind, Map<String, String> settings)
            throws IOException, PluginRefusedException {
        var zip = PluginZip.read(zip(id));
        ApiLinkage.check(zip);
        return LoadedPlugin.load(zip, kind, settings, LoadedPlugin.Origin.TRUSTED, new UnpackedZips(unpacked));
    }

    @ParameterizedTest
    @ValueSource(strings = {"guard", "licenses"})
    void shouldLoadTheAgentExtensions(String id) throws Exception {
        var settings = id.equals("licenses") ? Map.of("file", "/etc/seats") : Map.<String, String>of();
        try (var plugin = load(id, ExtensionKind.AGENT, settings)) {
            assertThat(plugin.extensions(Object.class)).isNotEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            hello | 1 | {'moorage': 1, 'kind': 'hello', 'id': 'a', 'command': 'serve'}
            crew  | 3 | {'moorage': 1, 'kind': 'crew', 'id': 'a', 'head': 'serve', 'worker': 'work', 'instances': 2}
            crew  | 3 | {'id': 'a', 'head': 'serve', 'worker': 'work', 'workers': 2}
            """)
    void shouldRunTheSchedulers(String id, int tasks, String definition) throws Exception {
        try (var plugin = load(id, ExtensionKind.SCHEDULER, Map.of())) {
            var host =
                    new SchedulerHost(plugin.extensions(SchedulerFactory.class).getFirst(), 1);
            host.addAgent("a", 8);

            assertThat(host.request("POST", "/moorage/v1/workloads/" + id, definition)
                            .status())
                    .isBetween(200, 201);
            host.settle(5);
            host.restart();
            host.settle(5);

            assertThat(host.live()).hasSize(tasks).hasSameSizeAs(host.tasks());
        }
    }
}
