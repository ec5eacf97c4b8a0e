package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Response;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schedules with IDs such as {@code shop/nightly}. */
class PathIdsTest extends CronScenario {
    private static final String KIND = "/moorage/v1/workloads/cron";

    private final FakeBatch batch = new FakeBatch(host);

    @Test
    void shouldKeepSimilarIdsApartAndRunEachOnceThroughRestarts() {
        var ids = List.of("a", "a/b", "a-b", "a_b", "a.b", "a b");
        ids.forEach(id -> apply(id, "'1 0 * * *'"));
        host.advance(MINUTE);
        batch.running();

        host.restart();

        assertThat(batch.running())
                .map(run -> run.at("/env/MOORAGE_JOB").asText())
                .containsExactlyInAnyOrderElementsOf(ids);
        assertThat(batch.running())
                .filteredOn(run -> run.path("id").asText().matches("a/b-[0-9a-f]{8}"))
                .hasSize(1);
        batch.end("succeeded", Map.of());
        assertThat(status("DELETE", "job/a")).isEqualTo(204);
        host.restart();
        assertThat(batch.running()).isEmpty();
        assertThat(history("a/b")).hasSize(1);
        assertThat(job("a/b").path("successCount").asInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"shop/nightly", "a/task/b/progress"})
    void shouldServeAPathThroughChronosRoutes(String id) {
        apply(id, "'0 3 * * *'");

        assertThat(host.get("/v1/scheduler/jobs").at("/0/name").asText()).isEqualTo(id);
        assertThat(List.of("jobs/summary", "graph/dot", "job/" + id, "job/stat/" + id))
                .allMatch(path -> status("GET", path) == 200);
        assertThat(status("PUT", "job/" + id)).isEqualTo(204);
        assertThat(batch.running()).hasSize(1);
        assertThat(status("DELETE", "task/kill/" + id)).isEqualTo(204);
        assertThat(status("PUT", "job/success/" + id)).isEqualTo(200);
        assertThat(status("DELETE", "job/" + id)).isEqualTo(204);
        assertThat(host.get("/v1/scheduler/jobs")).isEmpty();
    }

    @Test
    void shouldRestoreAChronosJobThatHasInheritedAParentWithAPath() {
        apply("shop/first", "'@daily'");
        apply("second", "{'after':'shop/first'}");
        depend("third", "'parents':['second']");
        assertThat(status("DELETE", "job/second")).isEqualTo(204);

        host.restart();

        assertThat(job("third").at("/parents/0").asText()).isEqualTo("shop/first");
    }

    @ParameterizedTest
    @CsvSource({
        "a/../b, segment",
        "a//b, segment",
        "a/b c, lower-case",
        "stat/daily, is reserved",
        "a/bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, at most 55"
    })
    void shouldRejectAnIdThatCouldMeanAnother(String id, String message) {
        var response = put(id, "'@daily'");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains(message);
    }

    private void apply(String id, String schedule) {
        var response = put(id, schedule);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
    }

    private Response put(String id, String schedule) {
        return host.request(
                "PUT",
                KIND,
                "{'moorage':1,'kind':'job','id':'%s','command':'x','schedule':%s}".formatted(id, schedule));
    }
}
