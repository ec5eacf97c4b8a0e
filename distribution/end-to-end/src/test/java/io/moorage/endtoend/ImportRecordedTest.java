package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Imports saved responses in the shapes of the newest and of old versions of Mesos, Marathon and Chronos. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
class ImportRecordedTest {
    private static final String SITE = "../../core/cli/src/fixtures/resources/recorded/site";

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = new LocalCluster("marathon-like", "chronos-like")
                .startMasterAndAgent("--hostname", "node1", "--resources", "cpus:4;mem:1024");
        cluster.await("cron runs", () -> cluster.api().has("/v1/scheduler/jobs"));
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void shouldCreateEverythingStoppedThroughInterruptions() throws IOException {
        try (var relay = new InterruptingRelay()) {
            var master = relay.to(cluster.url());
            var report = importSite(master, SITE, "-o", "json");
            assertThat(relay.writes()).isEmpty();
            var creations = report.items().stream()
                    .filter(item -> item.startsWith("create "))
                    .toList();
            assertThat(report.items())
                    .as(report.output())
                    .contains("skipped app /private", "skipped job too-fast", "skipped job after-too-fast")
                    .contains("waiting quota batch", "waiting reservation shop on node2", "manual secret shop/key");
            assertThat(creations)
                    .as(report.output())
                    .containsExactly(
                            "create quota shop",
                            "create weight shop",
                            "create reservation shop on node1",
                            "create maintenance node2",
                            "create group /shop",
                            "create pod /shop/cache",
                            "create app /shop/db",
                            "create app /shop/web",
                            "create job extract",
                            "create job retired",
                            "create job load");
            assertThat(report.output()).doesNotContain("is ignored here");

            var runs = relay.stepByStep(() -> importSite(master, SITE, "--apply", "-o", "json"));

            assertThat(relay.writes()).hasSameSizeAs(creations);
            assertThat(runs.getLast().items())
                    .containsAll(creations.stream()
                            .map(item -> item.replace("create ", "present "))
                            .toList());
        }
        var api = cluster.api();
        assertThat(api.require("/v2/apps/shop/web").at("/app/instances").asInt(-1))
                .isZero();
        assertThat(api.require("/v2/apps/shop/web").at("/app/ports/0").asInt()).isEqualTo(10101);
        assertThat(api.require("/v2/pods/shop/cache").at("/scaling/instances").asInt(-1))
                .isZero();
        assertThat(api.require("/v1/scheduler/jobs").findValuesAsText("disabled"))
                .containsOnly("true");
        assertThat(api.require("/moorage/v1/quota/shop").at("/limits/cpus").asInt())
                .isEqualTo(8);
        assertThat(api.require("/moorage/v1/state").path("tasks")).isEmpty();
        for (var id : List.of("/shop/web", "/shop/cache", "extract")) {
            assertThat(moor("describe", id).succeeds().output()).contains("from saved responses");
        }
        moor("import", "cutover", "/shop/web", "--switch", "true").failsWith("Specify --marathon URL");
        moor("import", "cutover", "/shop/db", "--switch", "true", "--marathon", cluster.url())
                .failsWith("persistent or external volumes", "Move it by hand");
        moor("import", "undo", "/shop/web", "--switch", "true", "--marathon", cluster.url())
                .failsWith("has the imported copy");
    }

    @Test
    void shouldImportOldVersions() {
        var report = importSite(cluster.url(), SITE + "-2016", "--apply", "-o", "json");

        assertThat(report.items())
                .as(report.output())
                .containsExactly("created quota web", "created app /legacy", "created job report");
        assertThat(report.output()).containsOnlyOnce("is ignored here").contains("'storeUrls' is ignored here");
        assertThat(cluster.api().require("/v2/apps/legacy").at("/app/role").asText())
                .isEqualTo("web");
        moor("import", "cutover", "legacy", "--switch", "true", "--marathon", cluster.url())
                .failsWith("/var/log/legacy", "--host-paths-ready");
    }

    private static ImportCommand importSite(String master, String site, String... flags) {
        var arguments = new ArrayList<>(List.of("import", "--mesos", site, "--marathon", site, "--chronos", site));
        arguments.addAll(List.of(flags));
        return ImportCommand.run(cluster.home(), master, arguments.toArray(String[]::new));
    }

    private static ImportCommand moor(String... arguments) {
        return ImportCommand.run(cluster.home(), cluster.url(), arguments);
    }
}
