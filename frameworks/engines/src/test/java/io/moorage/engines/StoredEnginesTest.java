package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.Controller;
import io.moorage.engines.cluster.Instance;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.HomeRegion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * The engines that release 0.5 has stored. The resource has its {@code state} with all tasks ready, the {@code submitted} definitions,
 * and how that release {@code described} them in the format.
 */
class StoredEnginesTest implements SchedulerFactory {
    /** The engine with two volumes at one path, which the format cannot express. */
    private static final String INEXPRESSIBLE = "twice";

    private final SchedulerFactory engines = new EnginesSchedulerFactory();
    private final JsonNode fixture;
    private final SortedMap<String, Blob> state = new TreeMap<>();
    private final SchedulerHost host;

    StoredEnginesTest() throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(Path.of("src/test/resources/stored-engines.json.gz")))) {
            fixture = new JsonMapper().readTree(in);
        }
        fixture.path("state").forEachEntry((key, record) -> state.put(key, Blob.utf8(record.asText())));
        host = new SchedulerHost(this, 1);
    }

    @Override
    public SchedulerDescription describe() {
        return engines.describe();
    }

    /** The host has none of the tasks, so it gets only the definitions. */
    @Override
    public Scheduler create(Start start) {
        var merged = new TreeMap<>(state.subMap("cluster/", "cluster0"));
        merged.putAll(start.state());
        return engines.create(new Start(start.incarnation(), merged, start.now(), start.entropy(), start.config()));
    }

    @Test
    void shouldMigrateOnceWithoutARestart() {
        host.settle(1);
        assertThat(migrated().keySet())
                .hasSize(fixture.path("submitted").size() - 2)
                .doesNotContain("cluster/" + INEXPRESSIBLE, "cluster/format");
        assertNoRestart(Map.of());
        assertNoRestart(migrated());

        host.takeCalls();
        host.restart();
        assertThat(host.takeCalls())
                .noneMatch(call ->
                        call instanceof SchedulerCall.Put put && put.key().startsWith("cluster/"));
    }

    @Test
    void shouldKeepEverySetting() {
        fixture.path("described").forEachEntry((id, before) -> {
            var after = host.get(EngineHost.PATH + "/" + id + "?view=definition");
            assertThat(after.path("complete")).as(id).isEqualTo(before.path("complete"));
            assertThat(after.path("converted")).as(id).isEqualTo(before.path("converted"));
            assertThat(after.path("lost").isEmpty()).as(id).isEqualTo(!id.equals(INEXPRESSIBLE));
        });
    }

    @Test
    void shouldRestartNothingWhenTheSameFilesRunAgain() {
        fixture.path("submitted").forEachEntry((id, definition) -> {
            var response = host.requestExactly("POST", EngineHost.PATH, definition.toString());
            assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(id.equals(INEXPRESSIBLE) ? 422 : 200);
        });

        assertNoRestart(migrated());
    }

    @Test
    void shouldScaleAnEngineThatKeepsItsRecord() {
        host.request("PATCH", EngineHost.PATH + "/" + INEXPRESSIBLE, "{'count': 3}");

        assertThat(host.get(EngineHost.PATH + "/" + INEXPRESSIBLE)
                        .at("/definition/components/worker/count")
                        .asInt())
                .isEqualTo(3);
    }

    private Map<String, Blob> migrated() {
        return new TreeMap<>(host.committed().subMap("cluster/", "cluster0"));
    }

    /** Plans the stored tasks with these records of their clusters. */
    private void assertNoRestart(Map<String, Blob> records) {
        var merged = new TreeMap<>(state);
        merged.putAll(records);
        var clusters = new Clusters(merged, false);
        var controller = new Controller(clusters, engines.describe().framework(), HomeRegion.NONE);
        for (var cluster : clusters.all().values()) {
            for (var component : clusters.spec(cluster).components().values()) {
                controller.skipDrain(new Turn(host.now(), 0), cluster, component.name());
                assertThat(controller.outdated(cluster, component))
                        .as(cluster.id())
                        .isZero();
            }
            assertThat(clusters.instances(cluster.id()))
                    .as(cluster.id())
                    .isNotEmpty()
                    .allMatch(Instance::ready);
        }
    }
}
