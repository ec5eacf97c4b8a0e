package io.moorage.engines;

import static io.moorage.engines.AdjustingHost.TOY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Response;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Engines with IDs such as {@code shop/ray}, beside one whose ID is their group. */
class PathIdsTest {
    private final EngineHost engines = new EngineHost();
    private final SchedulerHost host = engines.host;

    @Test
    void shouldKeepTasksAndNamedVolumesApartThroughARestart() {
        for (var id : List.of("c", "c/d", "c-d")) {
            run(id, TOY + ", 'volumes': {'data': {'size': '16MiB'}}");
        }
        var tasks = host.live().stream().map(task -> task.info().taskId()).toList();

        host.restart();
        engines.converge();

        assertThat(host.live()).map(task -> task.info().taskId()).hasSize(9).isEqualTo(tasks);
        assertThat(host.volumes().holders()).hasSize(9);
        assertThat(host.live("c/d.head-0").getFirst().info().taskId().value()).startsWith("c~d.head-0.");
        assertThat(host.get(EngineHost.PATH + "/c/d").path("state").asText()).isEqualTo("READY");
    }

    @Test
    void shouldKeepAllStateWhenTheEngineNamedLikeTheGroupIsPurged() {
        run("c/d", TOY);
        var before = host.committed().keySet().stream()
                .filter(key -> key.contains("c~d") || key.contains("c/d"))
                .toList();
        run("c", TOY);

        purgeC();

        assertThat(host.live()).hasSize(3).allMatch(task -> task.info().name().startsWith("c/d."));
        assertThat(before).anyMatch(key -> key.startsWith("component/"));
        assertThat(host.committed().keySet()).containsAll(before);
    }

    @Test
    void shouldKeepRecordsWhenTheEngineNamedLikeTheGroupIsPurged() {
        run("c", TOY);
        run("c/d", "'template': 'flink', 'version': '2.3.0', 'mem': '256MiB'");
        var leader = host.live("c/d.jobmanager-0").getLast().info().taskId();
        var write = "{'engine': 'c/d', 'task': '%s', 'acquire': true, 'sequence': 1, 'put': {'plan': 'a'}}"
                .formatted(leader.value());
        assertThat(host.request("POST", RecordRoutes.PATH, write).status()).isEqualTo(200);

        purgeC();

        assertThat(host.get(RecordRoutes.PATH + "?engine=c/d&component=jobmanager&records=true")
                        .at("/records/plan")
                        .asText())
                .isEqualTo("a");
    }

    @Test
    void shouldRejectAnEmptyOrDottedSegment() {
        for (var id : List.of("c//d", "c/../d", "/c")) {
            assertThat(put(id, TOY).body().toUtf8()).contains("/id", "segment");
        }
    }

    private void purgeC() {
        var response = host.request("DELETE", EngineHost.PATH + "/c?purge=true", "");
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(200);
        engines.converge();
        host.restart();
        engines.converge();
        assertThat(host.request("GET", EngineHost.PATH + "/c", "").status()).isEqualTo(404);
    }

    private void run(String id, String fields) {
        var response = put(id, fields);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
        engines.converge();
    }

    private Response put(String id, String fields) {
        return host.request(
                "PUT", EngineHost.PATH, "{'moorage': 1, 'kind': 'engine', 'id': '%s', %s}".formatted(id, fields));
    }
}
