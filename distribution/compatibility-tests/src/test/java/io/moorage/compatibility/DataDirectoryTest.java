package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.moorage.agent.runtime.extension.CheckpointFormat;
import io.moorage.api.tenancy.Requester;
import io.moorage.master.secrets.SecretValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the files of a released master and agent that were killed while each framework ran two tasks. Since the second
 * release, the {@link FeatureWorkloads} ran too.
 */
class DataDirectoryTest {
    private static final Map<Release, StoredState> STATES = new EnumMap<>(Release.class);

    /** The format of each plugin's records, by plugin and key prefix. */
    private static final Map<String, String> FORMATS = Map.ofEntries(
            Map.entry("service app:", "service-app"),
            Map.entry("service version:", "service-app"),
            Map.entry("service instance:", "service-instance"),
            Map.entry("service deployment:", "service-deployment"),
            Map.entry("service group:", "service-group"),
            Map.entry("service history:", "service-history"),
            Map.entry("service moorage.volumes/", "volume-binding"),
            Map.entry("batch job:", "batch-job"),
            Map.entry("cron job:", "cron-job"),
            Map.entry("engines moorage.volumes/", "volume-binding"),
            Map.entry("engines cluster/", "engines-cluster"),
            Map.entry("engines component/", "engines-component"),
            Map.entry("engines task/", "engines-task"));

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        for (var release : Release.values()) {
            var home = directory.resolve(release.name());
            Archives.extract(release.fixture(StoredState.FILE), home);
            assertThat(home).isDirectoryRecursivelyContaining("glob:**/sm/snapshot.*");
            STATES.put(release, StoredState.open(home));
        }
    }

    private static StoredState state(Release release) {
        return Objects.requireNonNull(STATES.get(release));
    }

    @ParameterizedTest
    @EnumSource
    void shouldRecoverEverythingThatTheReleaseRecovers(Release release) throws IOException {
        var state = state(release);
        var expected =
                Trees.JSON.readTree(state.home().resolve(StoredState.EXPECTED).toFile());

        assertThat(Trees.losses("state", expected, state.json())).isEmpty();
        assertThat(state.journal().reports()).isEmpty();
        assertThat(state.journal().image().containers()).hasSize(release == Release.FIRST ? 6 : 14);
        assertThat(state.keeperLog()).hasSameSizeAs(expected.required("keeperLog"));
        assertThat(expected.path("usage").isEmpty()).isEqualTo(release == Release.FIRST);
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoadTheServices(Release release) {
        var services = io.moorage.service.engine.StateLoader.load(state(release).entriesOf("service"));

        assertThat(services.quarantine().errors()).isEmpty();
        assertThat(services.apps())
                .map(app -> app.id().value())
                .containsExactlyInAnyOrderElementsOf(
                        names(release, "/in-snapshot /in-log", "/shop/licensed /shop/db /pod /canary"));
    }

    @Test
    void shouldLoadWhatTheThirdReleaseAdded() {
        var state = state(Release.THIRD);

        assertThat(state.registry().decided().rules().version()).isOne();
        assertThat(state.entriesOf("pools").keySet()).anyMatch(key -> key.contains("burst"));
        assertThat(io.moorage.batch.engine.StateLoader.load(state.entriesOf("batch"))
                        .stored()
                        .all(Requester.UNRESTRICTED))
                .map(stored -> stored.id())
                .containsExactly("report");
        assertThat(state.entriesOf("service").values())
                .anyMatch(value -> value.toUtf8().contains("/removed"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoadTheCronJobs(Release release) {
        var cron = io.moorage.cron.engine.StateLoader.load(state(release).entriesOf("cron"), Instant.EPOCH);

        assertThat(cron.quarantine().errors()).isEmpty();
        assertThat(cron.jobs()).map(job -> job.name().value()).containsExactlyInAnyOrder("in-snapshot", "in-log");
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoadTheBatchJobs(Release release) {
        var batch = io.moorage.batch.engine.StateLoader.load(state(release).entriesOf("batch"));

        assertThat(batch.quarantine().errors()).isEmpty();
        assertThat(batch.jobs())
                .map(job -> job.definition().id())
                .containsExactlyInAnyOrderElementsOf(
                        names(release, "in-snapshot in-log", "ci--build ci--test ci--ship"));
    }

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceSecond")
    void shouldLoadTheEngineClusters(Release release) throws ReflectiveOperationException {
        var type = PluginFormats.load("engines.cluster.Clusters");

        var clusters = type.getConstructor(Map.class, boolean.class)
                .newInstance(state(release).entriesOf("engines"), false);

        assertThat(type.getMethod("all").invoke(clusters)).asInstanceOf(MAP).containsOnlyKeys("files");
        var cluster = ((Map<?, ?>) type.getMethod("all").invoke(clusters))
                .values()
                .iterator()
                .next();
        assertThat(cluster.getClass().getMethod("definition").invoke(cluster))
                .asString()
                .contains("\"moorage\":1");
    }

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceSecond")
    void shouldRewriteTheFrameworksRecordsWithoutLoss(Release release) {
        var formats = Formats.all().stream().collect(Collectors.toMap(Format::name, format -> format));
        FORMATS.forEach((place, name) -> {
            var format = Objects.requireNonNull(formats.get(name));
            var parts = place.split(" ", 2);
            var entries = state(release).entriesOf(parts[0]).subMap(parts[1], parts[1] + Character.MAX_VALUE);

            assertThat(entries).as(place).isNotEmpty().allSatisfy((key, stored) -> {
                var rewritten = format.encode(format.decode(stored.toBytes()));
                assertThat(Trees.losses(key, format.tree(stored.toBytes()), format.tree(rewritten)))
                        .isEmpty();
            });
        });
    }

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceSecond")
    void shouldDecryptTheSecrets(Release release) {
        var state = state(release);

        assertThat(state.registry().decided().secrets().values())
                .allMatch(secret ->
                        secret.newest().number() == 1 && secret.earlier().isEmpty())
                .map(secret -> SecretValues.decrypt(secret, state.home().resolve("master")))
                .containsExactly("hunter2");
    }

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceSecond")
    void shouldRecoverTheUnitsThatAgentPluginsAssigned(Release release) throws IOException {
        assertThat(CheckpointFormat.recover(state(release).home().resolve("agent")))
                .containsExactly("licenses[seat-1]");
    }

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceSecond")
    void shouldRestoreEverythingInTheBackup(Release release, @TempDir Path target) throws Exception {
        var home = state(release).home();
        var expected = Trees.JSON.readTree(home.resolve(StoredState.RESTORED).toFile());

        var restored = StoredState.restore(home.resolve(StoredState.BACKUP), target);

        assertThat(expected.toString()).contains("db/password", "app:/shop/db", "cluster/files");
        assertThat(Trees.losses("backup", expected, restored)).isEmpty();
    }

    private static List<String> names(Release release, String always, String sinceSecond) {
        return List.of((release == Release.FIRST ? always : always + " " + sinceSecond).split(" "));
    }
}
