package io.moorage.agent.daemon.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.PluginId;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SettingChanges;
import io.moorage.hosting.ZipUnpacking;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstalledPluginsTest {
    private final FakeRegistry registry = new FakeRegistry();

    private List<PluginZip> builtIn = List.of();

    @TempDir
    private Path data;

    private static final class FakeRegistry implements ExtensionRegistry {
        final Map<String, List<String>> names = new HashMap<>();
        final Map<String, String> failures = new HashMap<>();
        final Map<String, String> reclaimFailures = new HashMap<>();
        boolean rejecting;

        @Override
        public Optional<String> removalProblem(String id) {
            return Optional.empty();
        }

        @Override
        public void put(String id, List<AgentExtension> extensions, List<Containerizer> runtimes)
                throws PluginRefusedException {
            if (rejecting) {
                throw new PluginRefusedException("The device is not ready.");
            }
            remove(id);
            names.put(id, extensions.stream().map(AgentExtension::name).toList());
        }

        @Override
        public void remove(String id) {
            names.remove(id);
            failures.remove(id);
            reclaimFailures.remove(id);
        }

        @Override
        public void fail(String id, String reason) {
            failures.put(id, reason);
        }

        @Override
        public void failReclaim(String id, String reason) {
            reclaimFailures.put(id, reason);
        }

        @Override
        public boolean failed(String id) {
            return failures.containsKey(id);
        }

        @Override
        public Optional<String> problem(String id) {
            return Optional.ofNullable(failures.getOrDefault(id, reclaimFailures.get(id)));
        }

        @Override
        public void close() {
            names.clear();
            failures.clear();
        }
    }

    /** Each start has its own unpack directory, because the previous instance may still be unloading. */
    private InstalledPlugins start(Map<String, String> configured) throws IOException {
        registry.close();
        var loader = new PluginLoader(
                Files.createTempDirectory(data, "unpacked"),
                Map.of(new PluginId("mine"), configured),
                Duration.ofSeconds(30));
        // A closed loader deletes nothing in the background while JUnit deletes the directory.
        loader.close();
        var plugins = new InstalledPlugins(new PluginDirectory(data, builtIn), loader, registry);
        plugins.loadAll();
        return plugins;
    }

    private PluginZip zip(String version, String... extensions) throws IOException, PluginRefusedException {
        var file = data.resolve(version + ".zip");
        var directory = Zipped.class.getPackageName().replace('.', '/');
        try (var out = new ZipOutputStream(Files.newOutputStream(file));
                var classes = Files.newDirectoryStream(Path.of("target/test-classes", directory), "Zipped*")) {
            out.putNextEntry(new ZipEntry("plugin.properties"));
            out.write(("plugin.id=mine\nplugin.version=" + version).getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("classes/META-INF/extensions.idx"));
            for (var name : extensions) {
                out.write((Zipped.class.getName() + "$" + name + "\n").getBytes(StandardCharsets.UTF_8));
            }
            for (var compiled : classes) {
                out.putNextEntry(new ZipEntry("classes/" + directory + "/" + compiled.getFileName()));
                Files.copy(compiled, out);
            }
        }
        return PluginZip.read(file);
    }

    private static SettingChanges set(String key, String value) {
        return new SettingChanges(Map.of(key, value), Set.of());
    }

    private static List<String> statesAfter(int scans, InstalledPlugins plugins) {
        IntStream.range(0, scans).forEach(scan -> plugins.scan());
        return plugins.statuses().stream()
                .map(one -> one.version() + " " + one.state())
                .toList();
    }

    @Test
    void shouldKeepSettingsThroughUpgradesAndRestartsUntilRemoval() throws Exception {
        var first = start(Map.of("name", "a"));
        first.install(zip("1", "Both"), set("name", "b"));

        var upgraded = first.install(zip("2", "Plain", "Both", "ForMaster"), set("policy", "for the master"));
        var plugins = start(Map.of("name", "a"));

        assertThat(upgraded.provides()).isEqualTo("resource b, isolator b, isolator plain");
        assertThat(plugins.statuses()).containsExactly(upgraded);
        assertThat(registry.names).containsEntry("mine", List.of("b", "plain"));

        assertThatThrownBy(() -> plugins.restart("mine", set("nme", "c")))
                .hasMessageContaining("Unknown setting 'nme'");
        assertThat(plugins.restart("mine", new SettingChanges(Map.of(), Set.of("name", "policy"))))
                .isPresent();
        assertThat(registry.names).containsEntry("mine", List.of("a", "plain"));

        assertThat(plugins.remove("mine")).isPresent();
        assertThat(registry.names).isEmpty();
        assertThat(PluginDirectory.of(data)).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "Throws, IllegalStateException: no driver",
        "NeedsLibrary, Class 'org.slf4j.LoggerFactory' is not in the zip",
        "Plain Missing, Missing' is not in the zip",
        "Hidden, must be a public",
        "Unrelated, implements none of",
        "ForMaster, It holds an allocator",
        "Both, Setting 'name' (its name) is required"
    })
    void shouldRejectAnUpgradeWithItsCauseAndChangeNothing(String extensions, String cause) throws Exception {
        var plugins = start(Map.of());
        plugins.install(zip("1", "Plain"), SettingChanges.NONE);
        var broken = zip("2", extensions.split(" ", -1));

        assertThatThrownBy(() -> plugins.install(broken, SettingChanges.NONE))
                .hasMessageContainingAll(cause, "still running");

        assertThat(statesAfter(3, plugins)).containsExactly("1 RUNNING");
    }

    @Test
    void shouldGiveUpOnAPluginThatHangs() throws Exception {
        var loader = new PluginLoader(data.resolve("unpacked"), Map.of(), Duration.ofMillis(100));
        var zip = zip("1", "Hangs");
        ZipUnpacking.unpack(zip.file(), data.resolve("unpacked"));
        loader.close();

        assertThatThrownBy(() -> loader.load(zip, Map.of())).hasMessageContaining("did not load within");
    }

    @Test
    void shouldFollowManualChangesAndBlockLaunchesIfAZipIsBrokenAtTheStart() throws Exception {
        var plugins = start(Map.of());
        var directory = Files.createDirectories(PluginDirectory.of(data));
        var file = Files.copy(zip("1", "Both").file(), directory.resolve("any.zip"));
        assertThat(statesAfter(3, plugins)).containsExactly("1 FAILED");

        Files.writeString(directory.resolve("mine.properties"), "name=c");
        assertThat(statesAfter(3, plugins)).containsExactly("1 RUNNING");

        var duplicate = Files.copy(file, directory.resolve("copy.zip"));
        assertThat(statesAfter(3, plugins)).containsExactly("1 UNHEALTHY");

        Files.delete(duplicate);
        Files.writeString(file, "damaged");
        assertThat(statesAfter(3, plugins)).containsExactly("1 UNHEALTHY");
        assertThat(registry.names).containsEntry("mine", List.of("c"));

        var restarted = start(Map.of());
        assertThat(registry.failures.get("any")).contains("not a readable zip");

        Files.delete(file);
        assertThat(statesAfter(3, restarted)).isEmpty();
        assertThat(registry.failures).isEmpty();
    }

    @Test
    void shouldRetryAPluginThatFailedAtTheStart() throws Exception {
        start(Map.of()).install(zip("1", "Plain"), SettingChanges.NONE);
        registry.rejecting = true;
        var plugins = start(Map.of());
        registry.rejecting = false;

        assertThat(statesAfter(InstalledPlugins.FIRST_RETRY_SCANS - 1, plugins)).containsExactly("1 FAILED");
        assertThat(statesAfter(1, plugins)).containsExactly("1 RUNNING");
    }

    @Test
    void shouldRunTheBuiltInPluginUnlistedAndStoreOnlyItsSettings() throws Exception {
        builtIn = List.of(zip("1", "Both"));
        var first = start(Map.of("name", "a"));
        assertThat(statesAfter(2, first)).isEmpty();
        assertThat(registry.names).containsEntry("mine", List.of("a"));
        assertThatThrownBy(() -> first.remove("mine")).hasMessageContaining("--no-reclaim");
        first.restart("mine", set("name", "b"));

        builtIn = List.of(zip("2", "Both", "Plain"));
        var upgraded = start(Map.of("name", "a"));
        assertThat(statesAfter(2, upgraded)).isEmpty();
        assertThat(registry.names).containsEntry("mine", List.of("b", "plain"));

        upgraded.install(zip("3", "Both"), SettingChanges.NONE);
        assertThat(statesAfter(2, upgraded)).containsExactly("3 RUNNING");
        upgraded.remove("mine");
        assertThat(statesAfter(2, upgraded)).isEmpty();
        assertThat(registry.names).containsEntry("mine", List.of("a", "plain"));
    }

    @Test
    void shouldKeepLaunchingIfAnEstimatorOrTheBuiltInPluginFailsToLoad() throws Exception {
        builtIn = List.of(zip("1", "Estimator"));
        var plugins = start(Map.of("unknown", "a"));
        assertThat(statesAfter(2, plugins)).containsExactly("1 UNHEALTHY");

        start(Map.of()).install(zip("2", "Estimator"), SettingChanges.NONE);
        registry.rejecting = true;

        assertThat(statesAfter(0, start(Map.of()))).containsExactly("2 UNHEALTHY");
        assertThat(registry.reclaimFailures).containsEntry("mine", "The device is not ready.");
        assertThat(registry.failures).isEmpty();
    }

    @Test
    void shouldLimitPluginsAndSettings() throws Exception {
        var plugins = start(Map.of());
        var directory = Files.createDirectories(PluginDirectory.of(data));
        var zip = zip("1", "Plain");
        for (int number = 0; number < PluginFolder.ZIPS_MAX; number++) {
            Files.createFile(directory.resolve(number + ".zip"));
        }
        assertThatThrownBy(() -> plugins.install(zip, SettingChanges.NONE)).hasMessageContaining("too many plugins");

        Files.write(directory.resolve("mine.properties"), new byte[PluginDirectory.SETTINGS_BYTES_MAX + 1]);
        assertThatThrownBy(() -> plugins.install(zip, SettingChanges.NONE)).hasMessageContaining("is larger than");
    }
}
