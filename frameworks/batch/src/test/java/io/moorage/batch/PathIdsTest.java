package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Response;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs and workflows with IDs such as {@code shop/nightly}. */
class PathIdsTest {
    private static final String KIND = "/moorage/v1/workloads/batch";

    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgent() {
        host.addAgent("a1", 100);
    }

    @Test
    void shouldKeepSimilarIdsApartAndRunNothingTwiceAfterARestart() {
        var ids = List.of("a", "a/b", "a-b", "a_b", "a/b/c", "a/tasks/b");
        ids.forEach(id -> apply("job", id, "'command':'x','array':2"));
        host.start();
        host.start();
        var first = host.live("a~b").getFirst();
        host.exit(first, 0);

        host.world().restart();

        assertThat(first.variable("MOORAGE_JOB")).isEqualTo("a/b");
        assertThat(host.get("").has("unreadableRecords")).isFalse();
        assertThat(ids).map(id -> host.get("/" + id).path("succeeded").asInt()).containsExactly(0, 1, 0, 0, 0, 0);
        host.runAll();
        assertThat(host.tasks()).hasSize(2 * ids.size());
        assertThat(host.request("DELETE", "/a", "").status()).isEqualTo(200);
        assertThat(host.request("DELETE", "/a/tasks/b", "").status()).isEqualTo(200);
        host.world().restart();
        assertThat(host.get("").path("jobs"))
                .map(job -> job.path("id").asText())
                .containsExactlyInAnyOrder("a/b", "a-b", "a_b", "a/b/c");
        assertThat(host.get("/a/b/results").path("results")).hasSize(2);
    }

    @Test
    void shouldServeTheRoutesBelowAPath() {
        apply("job", "shop/one", "'command':'x'");
        apply("job", "shop/two", "'command':'x','after':'shop/one'");
        assertThat(host.start()).containsExactly("shop~one");
        var task = host.live().getFirst();

        assertThat(host.get("/shop/two/status").at("/upstream/0/id").asText()).isEqualTo("shop/one");
        assertThat(host.get("/shop/one/tasks").toString()).contains(task.id().value());
        assertThat(host.request("DELETE", "/shop/one/tasks/" + task.id().value(), "")
                        .status())
                .isLessThan(300);
        assertThat(task.killWanted()).isTrue();
    }

    @Test
    void shouldRunAStoredWorkflowThroughARestart() {
        apply(
                "workflow",
                "shop/etl",
                "'parameters':{'DAY':{'default':'1'}},'steps':{'Get_all':{'command':'x'},'put':{'command':'y','after':'Get_all'}}");
        host.world().restart();
        var run = BatchHost.json(host.request("POST", "/_stored/shop/etl/runs", ""))
                .path("id")
                .asText();
        assertThat(run).matches("shop/etl-[0-9a-f]{8}");
        host.start();

        host.world().restart();
        host.runAll();

        assertThat(host.get("/" + run).path("state").asText()).isEqualTo("succeeded");
        assertThat(host.get("/" + run + "--Get_all/results").path("results")).hasSize(1);
        assertThat(host.tasks()).hasSize(2);
    }

    @Test
    void shouldRestoreTheStepsOfTheOlderSyntaxAndSlots() {
        host.submit("{'id':'shop/old','steps':[{'name':'Get_all','command':'x'}]}");
        apply("job", "shop/many", "'command':'x','array':3,'concurrency':1,'reuse':true");
        host.start();
        host.start();

        host.world().restart();

        assertThat(host.get("").has("unreadableRecords")).isFalse();
        assertThat(host.start()).containsExactlyInAnyOrder("shop~old--Get_all", "shop~many");
    }

    @ParameterizedTest
    @CsvSource({
        "a/../b, segment",
        "a//b, segment",
        "/a, segment",
        "a/, segment",
        "a/b.c, lower-case",
        "A/b, lower-case",
        "a~b, such as shop/nightly",
        "a/status, is reserved"
    })
    void shouldRejectAnIdThatCouldMeanAnother(String id, String message) {
        var response = put("job", id, "'command':'x'");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains(message);
    }

    private void apply(String kind, String id, String fields) {
        var response = put(kind, id, fields);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
    }

    private Response put(String kind, String id, String fields) {
        return host.world().request("PUT", KIND, "{'moorage':1,'kind':'%s','id':'%s',%s}".formatted(kind, id, fields));
    }
}
